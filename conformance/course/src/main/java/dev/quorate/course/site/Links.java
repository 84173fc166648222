package dev.quorate.course.site;

import dev.quorate.checker.verdict.Escaped;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Says where each file of the project is in the site, and collects the files that links lead to. */
final class Links {
    static final Path COURSE = Path.of("conformance/course/chapters");

    private final Path root;
    private final Consumer<String> problems;
    private final Set<Path> included = new HashSet<>();
    private final Queue<Path> unwritten = new ArrayDeque<>();
    private final Map<String, Player> players = new TreeMap<>();

    private final Map<Path, Comparison> comparisons = new TreeMap<>();

    /** A scenario or a puzzle, and the first chapter that links to it. */
    record Player(Path file, Path chapter) {}

    /** @param files the modules of a spec, beginning with the main one, and then its Java class */
    record Comparison(String protocol, List<Path> files) {
        String title() {
            return protocol + ": spec and code";
        }

        boolean isAbout(Path source) {
            return source.equals(files.getFirst()) || source.equals(files.getLast());
        }
    }

    Links(Path root, Consumer<String> problems) {
        this.root = root;
        this.problems = problems;
    }

    void include(Path file) {
        if (included.add(file)) {
            unwritten.add(file);
        }
    }

    /** An included file that this method has not returned before. */
    Optional<Path> next() {
        return Optional.ofNullable(unwritten.poll());
    }

    /** The scenarios and puzzles that chapters link to, by the paths of their players. Each is one folder deep. */
    Map<String, Player> players() {
        return players;
    }

    /** Includes the page of a comparison, as if it were a chapter. */
    Path compare(Comparison comparison) {
        String name = comparison.protocol().toLowerCase(Locale.ROOT).replaceAll("\\W+", "-");
        Path page = root.resolve(COURSE).resolve("spec-and-code-" + name + ".md");
        comparisons.put(page, comparison);
        include(page);
        return page;
    }

    Optional<Comparison> comparison(Path page) {
        return Optional.ofNullable(comparisons.get(page));
    }

    /** The HTML of a link to the comparison that has this main module or this class. */
    Optional<String> linkToComparison(Path page, Path source) {
        return comparisons.entrySet().stream()
                .filter(entry -> entry.getValue().isAbout(source))
                .findFirst()
                .map(entry -> link(page, entry.getKey(), entry.getValue().title()));
    }

    /** The file that a relative link on a page means. If there is none, the link is reported. */
    Optional<Path> target(Path page, String link) {
        Path file = (link.isEmpty() ? page : page.resolveSibling(link)).normalize();
        if (!file.startsWith(root) || !Files.exists(file)) {
            problems.accept(name(page) + ": there is no " + link);
            return Optional.empty();
        }
        return Optional.of(Files.exists(file.resolve("README.md")) ? file.resolve("README.md") : file);
    }

    /** The file with this path from the root of the project. */
    Optional<Path> fromRoot(Path page, String path) {
        return target(page, page.getParent().relativize(root.resolve(path)).toString());
    }

    /** Includes a file, and returns its address as seen from the page of another file. */
    String address(Path page, Path file) {
        if (isPlayed(page, file)) {
            String player = name(file).substring("traces/".length()).replace(".txt", ".html");
            players.putIfAbsent(player, new Player(file, page));
            return Escaped.url(player);
        }
        include(file);
        return toRoot(page) + Escaped.url(place(file));
    }

    /** Includes a file, and returns the HTML of a link to it from the page of another file. */
    String link(Path from, Path to, String words) {
        return "<a href=\"%s\">%s</a>".formatted(address(from, to), Escaped.html(words));
    }

    /** The address of the site's folder as seen from the page of a file, such as {@code ../../}. */
    String toRoot(Path page) {
        return "../".repeat(Path.of(place(page)).getNameCount() - 1);
    }

    /** The path of a file's page in the site. */
    String place(Path file) {
        if (isChapter(file)) {
            return file.getFileName().toString().replace("README", "index").replace(".md", ".html");
        }
        // Hosts such as GitHub Pages leave out names that begin with a dot.
        return ("source/" + name(file)).replace("/.", "/_") + (isImage(file) ? "" : ".html");
    }

    /** The path from the root of the project. */
    String name(Path file) {
        return root.relativize(file).toString();
    }

    boolean isChapter(Path file) {
        return root.resolve(COURSE).equals(file.getParent()) && name(file).endsWith(".md");
    }

    /** In a chapter, a link to a scenario or a puzzle plays it. Other pages mean its text. */
    boolean isPlayed(Path page, Path file) {
        return isChapter(page) && name(file).matches("traces/(scenarios|puzzles)/[^/]+\\.txt");
    }

    static boolean isImage(Path file) {
        return file.toString().matches(".*\\.(png|svg|jpg|gif)");
    }
}
