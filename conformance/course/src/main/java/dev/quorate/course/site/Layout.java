package dev.quorate.course.site;

import dev.quorate.checker.verdict.Escaped;
import dev.quorate.harness.page.TracePage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts an article on a page, with the contents of the course and links to the previous and the next chapter. */
final class Layout {
    private static final Pattern PART = Pattern.compile("\\{\\{(\\w+)}}");

    /** More sections than these, as in the glossary, would push the chapters out of view. */
    private static final int MAX_SECTIONS = 16;

    private final String template;
    private final Links links;
    private final Map<Path, String> titles = new LinkedHashMap<>();

    /** Reads the titles of the chapters, which come in the order of the course. */
    Layout(List<Path> chapters, Links links) throws IOException {
        template = resource("course.html");
        this.links = links;
        for (Path chapter : chapters) {
            titles.put(chapter, new Markdown(chapter, links).title());
        }
    }

    /** The texts of the files that all pages load, by their names. */
    static Map<String, String> sharedFiles() throws IOException {
        String drawing = Stream.of("values.js", "svg.js", "words.js", "drawings.js", "layout.js", "grid.js")
                .map(TracePage::resource)
                .collect(Collectors.joining("\n"));
        String cores =
                "var protocols = {};\n(function (exports) {\n" + TracePage.resource("cores.js") + "\n})(protocols);\n";
        return Map.of(
                "course.css",
                resource("course.css"),
                "course.js",
                resource("course.js"),
                "living.html",
                resource("living.html"),
                "living.css",
                resource("living.css"),
                "living.js",
                cores + drawing + resource("living.js"));
    }

    String page(Path file, Article article) {
        String origin = links.isChapter(file)
                ? ""
                : "<p class=\"origin\">A file of the project: " + Escaped.html(links.name(file)) + "</p>\n";
        Map<String, String> parts = Map.of(
                "title", Escaped.html(article.title()),
                "root", links.toRoot(file),
                "article", origin + article.html(),
                "neighbours", neighbour(file, -1, "prev", "Previous") + neighbour(file, 1, "next", "Next"),
                "contents", contents(file, article.sections()));
        return PART.matcher(template).replaceAll(part -> Matcher.quoteReplacement(parts.get(part.group(1))));
    }

    /** Adds links to the course and to its chapter to the page of a player, which is one folder deep. */
    String player(String page, Path chapter) {
        String wayBack = Stream.of(chapter.resolveSibling("README.md"), chapter)
                .distinct()
                .map(each -> "<a href=\"../%s\">%s</a>"
                        .formatted(links.address(chapter, each), Escaped.html(titles.getOrDefault(each, ""))))
                .collect(Collectors.joining(" › "));
        return page.replace("<header>", "<header>\n<p class=\"way-back\">" + wayBack + "</p>");
    }

    private String neighbour(Path file, int distance, String relation, String label) {
        List<Path> chapters = List.copyOf(titles.keySet());
        int index = chapters.indexOf(file) + distance;
        if (!chapters.contains(file) || index < 0 || index == chapters.size()) {
            return "";
        }
        Path chapter = chapters.get(index);
        return "<a rel=\"%s\" href=\"%s\"><small>%s</small> %s</a>\n"
                .formatted(relation, links.address(file, chapter), label, Escaped.html(titles.get(chapter)));
    }

    private String contents(Path file, List<Article.Section> sections) {
        StringBuilder html = new StringBuilder();
        titles.forEach((chapter, title) -> {
            boolean isCurrent = chapter.equals(file);
            html.append("<li><a href=\"%s\"%s>%s</a>"
                    .formatted(
                            links.address(file, chapter),
                            isCurrent ? " aria-current=\"page\"" : "",
                            Escaped.html(title).replaceFirst("^(\\d+)\\. ", "<b>$1</b> ")));
            if (isCurrent && !sections.isEmpty() && sections.size() <= MAX_SECTIONS) {
                html.append(sections.stream()
                        .map(section -> "<li><a href=\"#%s\">%s</a></li>"
                                .formatted(section.id(), Escaped.html(section.title())))
                        .collect(Collectors.joining("\n", "<ul>\n", "</ul>")));
            }
            html.append("</li>\n");
        });
        return html.toString();
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Layout.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
