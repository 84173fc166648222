package dev.quorate.course.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.harness.page.TracePage;
import dev.quorate.harness.scenario.Playback;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.suite.puzzles.Puzzle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The course as a site: its chapters, and a page for each file of the project that a link leads to. */
public final class Course {
    /**
     * The contents of all files, by their paths in the site. The first page is {@code index.html}.
     *
     * @param home the root of the project
     * @param problems receives a message for each broken link or scenario
     */
    public Map<String, byte[]> files(Path home, TracePage pages, Consumer<String> problems) {
        Path root = home.toAbsolutePath().normalize();
        try {
            return new Writer(root, pages, problems).files();
        } catch (IOException e) {
            throw new BadInputException("cannot read the course: " + e, e);
        }
    }

    private static final class Writer {
        private final Path root;
        private final TracePage pages;
        private final Consumer<String> problems;
        private final Links links;
        private final Glossary glossary;
        private final Layout layout;

        Writer(Path root, TracePage pages, Consumer<String> problems) throws IOException {
            this.root = root;
            this.pages = pages;
            this.problems = problems;
            links = new Links(root, problems);
            glossary = Glossary.read(root.resolve(Links.COURSE).resolve(Glossary.FILE));
            layout = new Layout(chapters(), links);
        }

        /** The introduction, the numbered chapters, and then the other pages. */
        private List<Path> chapters() throws IOException {
            Path first = root.resolve(Links.COURSE).resolve("README.md");
            Stream<Path> others = list(first.getParent()).stream()
                    .filter(file -> file.toString().endsWith(".md") && !file.equals(first));
            return Stream.concat(Stream.of(first), others).toList();
        }

        Map<String, byte[]> files() throws IOException {
            Map<String, byte[]> files = new HashMap<>();
            TracePage.sharedFiles().forEach((name, text) -> files.put(name, text.getBytes(UTF_8)));
            Layout.sharedFiles().forEach((name, text) -> files.put(name, text.getBytes(UTF_8)));
            // This page comes first, because it names the comparisons to which the quotations of the others link.
            chapters().stream()
                    .filter(file -> file.endsWith(Markdown.COMPARISONS))
                    .forEach(links::include);
            chapters().forEach(links::include);
            for (Optional<Path> next = links.next(); next.isPresent(); next = links.next()) {
                Path file = next.get();
                files.put(
                        links.place(file),
                        Links.isImage(file)
                                ? Files.readAllBytes(file)
                                : page(file).getBytes(UTF_8));
            }
            for (Map.Entry<String, Links.Player> player : links.players().entrySet()) {
                String page = layout.player(
                        played(player.getValue().file()), player.getValue().chapter());
                files.put(player.getKey(), page.getBytes(UTF_8));
            }
            return files;
        }

        private String page(Path file) throws IOException {
            String name = root.relativize(file).toString();
            Optional<Links.Comparison> both = links.comparison(file);
            if (both.isPresent()) {
                return layout.page(file, SideBySide.article(both.get(), file, links));
            } else if (name.endsWith(".md")) {
                return layout.page(file, new Markdown(file, links).article(glossary));
            }
            String content = Files.isDirectory(file)
                    ? listing(file)
                    : Code.block(
                            name.substring(name.lastIndexOf('.') + 1), new String(Files.readAllBytes(file), UTF_8));
            String title = file.getFileName().toString();
            return layout.page(file, new Article(title, "<h1>" + Escaped.html(title) + "</h1>\n" + content, List.of()));
        }

        private String played(Path file) throws IOException {
            TracePage sharing = pages.sharing("../");
            if (Puzzle.isPuzzle(file)) {
                Puzzle puzzle = Puzzle.read(file);
                puzzle.problems().forEach(problems);
                return puzzle.page(sharing, root);
            }
            String name = file.getFileName().toString().replace(".txt", "");
            Playback playback = ScenarioFile.of(name, TextFile.read(file)).play();
            playback.problems().forEach(problems);
            return sharing.of(Map.of(name, playback.trace().get()));
        }

        /** Only specs and code are linked, because some folders have hundreds of traces. */
        private String listing(Path folder) throws IOException {
            return list(folder).stream()
                    .map(file -> {
                        String name = file.getFileName().toString();
                        return name.matches(".*\\.(tla|java|md|txt)")
                                ? links.link(folder, file, name)
                                : Escaped.html(name);
                    })
                    .collect(Collectors.joining("</li>\n<li>", "<ul><li>", "</li></ul>"));
        }

        private static List<Path> list(Path folder) throws IOException {
            try (Stream<Path> files = Files.list(folder)) {
                return files.sorted().toList();
            }
        }
    }
}
