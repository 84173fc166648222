package dev.quorate.course.site;

import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Escaped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sets a whole spec beside a whole Java class. Each method stands beside the definition with its name. */
final class SideBySide {
    /** Each piece begins with the comment above it. */
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)(?:^\\\\\\*.*\\n)*+^(?:LOCAL )?(\\w+)(?:\\(.*?\\))? ==");

    private static final Pattern METHOD =
            Pattern.compile("(?m)(?:^    //.*\\n\\n)?(?:^    (?:/\\*| \\*|//|@).*\\n)*+^    \\w[^\\n;=(]*\\b(\\w+)\\(");

    /** The line may end after the name of the tag, and its text may have a pair of braces. */
    private static final Pattern INLINE_TAG = Pattern.compile("\\{@\\w+(?: |(\\n *\\* ))#?((?:[^{}]++|\\{[^{}]*})*+)}");

    /** The methods of {@code Protocol}. A spec's own {@code Step} is only a helper. */
    private static final Map<String, String> RENAMED = Map.of("step", "Next", "initial", "InitialNode");

    /** A piece of a file. The one before the first definition or method has no name. */
    record Piece(String name, String text) {}

    /** A piece of the spec, and the code for it. Either text may be empty. */
    record Row(String name, String spec, String java) {
        boolean isPair() {
            return !name.isEmpty() && !java.isEmpty();
        }
    }

    private SideBySide() {}

    /** The rows, in the order of the spec. Methods without a definition come last. */
    static List<Row> rows(List<String> modules, String java) {
        List<Piece> methods = pieces(java, METHOD);
        List<Row> rows = new ArrayList<>();
        for (String module : modules) {
            for (Piece definition : pieces(module, DEFINITION)) {
                List<Piece> same = methods.stream()
                        .filter(method -> RENAMED.getOrDefault(method.name(), method.name())
                                .equalsIgnoreCase(definition.name()))
                        .toList();
                methods.removeAll(same);
                rows.add(new Row(definition.name(), definition.text(), joined(same)));
            }
        }
        rows.add(new Row("", "", joined(methods)));
        return rows;
    }

    private static String joined(List<Piece> pieces) {
        return pieces.stream().map(Piece::text).collect(Collectors.joining());
    }

    private static List<Piece> pieces(String text, Pattern beginning) {
        List<Piece> pieces = new ArrayList<>();
        String name = "";
        int start = 0;
        for (MatchResult next : beginning.matcher(text).results().toList()) {
            pieces.add(new Piece(name, text.substring(start, next.start())));
            name = next.group(1);
            start = next.start();
        }
        pieces.add(new Piece(name, text.substring(start)));
        return pieces;
    }

    /** Javadoc is meant to be rendered, and its tags are in the way of somebody who reads it as text. */
    private static String withoutJavadocTags(String java) {
        return INLINE_TAG.matcher(java.replace("* <p>", "* ")).replaceAll("$1`$2`");
    }

    static Article article(Links.Comparison comparison, Path page, Links links) throws IOException {
        List<String> texts = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        for (Path file : comparison.files()) {
            texts.add(TextFile.read(file));
            sources.add(links.link(page, file, file.getFileName().toString()));
        }
        List<Row> rows = rows(texts.subList(0, texts.size() - 1), withoutJavadocTags(texts.getLast()));
        String title = comparison.title();
        StringBuilder html = new StringBuilder("<h1>" + Escaped.html(title) + "</h1>\n");
        html.append("<p>The files: %s. See also %s and %s.</p>\n"
                .formatted(
                        String.join(", ", sources),
                        links.link(page, page.resolveSibling(Glossary.FILE), "the glossary"),
                        links.link(page, page.resolveSibling(Markdown.COMPARISONS), "the other protocols")));
        html.append(rows.stream()
                .filter(Row::isPair)
                .map(row -> "<a href=\"#%1$s\">%1$s</a>".formatted(row.name()))
                .collect(Collectors.joining(" ", "<p class=\"actions\">", "</p>\n")));
        for (Row row : rows) {
            if (row.isPair()) {
                html.append("<h2 class=\"action\" id=\"%1$s\">%1$s</h2>\n".formatted(row.name()));
            } else if (row.spec().isEmpty()) {
                html.append("<h2 class=\"action\">The rest of the class</h2>\n");
            }
            html.append(
                    "<div class=\"beside\">%s%s</div>\n".formatted(cell("tla", row.spec()), cell("java", row.java())));
        }
        return new Article(title, html.toString(), List.of());
    }

    private static String cell(String language, String text) {
        return text.isBlank() ? "<div></div>" : Code.block(language, text);
    }
}
