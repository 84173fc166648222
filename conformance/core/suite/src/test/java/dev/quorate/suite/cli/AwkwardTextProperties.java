package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/** Awkward names and values stay text in each page, report and command, and on the terminal. No page has a local path. */
@Tag("long")
class AwkwardTextProperties {
    private static final List<String> PIECES = List.of(
            "\"><img src=y onerror=hit()>",
            "<script>hit()",
            "<!--",
            "]]>",
            "{{data}}",
            "&amp;",
            "'",
            "\\",
            " ",
            "#1",
            "%20",
            "?",
            "+",
            "$(false)",
            "`false`",
            "*",
            "\u001b[2J",
            "\r",
            "\n");

    private SpecSandbox box;

    @BeforeTry
    void createFolder() throws IOException {
        box = new SpecSandbox(Files.createTempDirectory("quorate-local-"));
    }

    @AfterTry
    void deleteFolder() throws IOException {
        Folders.delete(box.folder());
    }

    /** Each text has most of the pieces, in any order. */
    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.shuffle(PIECES).map(pieces -> "x" + String.join("", pieces.subList(3, pieces.size())));
    }

    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void inTheReportOfACheck(@ForAll("texts") String name, @ForAll("texts") String value) throws Exception {
        String text = Value.of("</script>" + value.replace("\u001b", "")).toString();
        box.module(name + "/T", "VARIABLE s  Init == s = \"\"  Next == s' = " + text + "  Empty == s = \"\"");
        Path model = box.write(name + "/T.cfg", "INIT Init NEXT Next INVARIANT Empty");
        box.write(name + "/T" + name + ".cfg", "\\* @skip " + value.replaceAll("[\r\n]", ""));
        Path report = box.folder().resolve("report");
        Run run = quorate(
                1,
                "check",
                model.getParent().toString(),
                "--output",
                box.folder() + "/output",
                "--report",
                report.toString());

        assertEquals(List.of("check", model.toString()), wordsOf(run, "repeat"));
        List<String> show = wordsOf(run, "trace");
        quorate(0, show.toArray(String[]::new));
        quorate(0, "show", "--html", box.folder() + "/trace.html", show.getLast());
        assertOnlyText(box.folder().resolve("trace.html"));

        String link = Pattern.compile("href=\"(failures[^\"]*)\"")
                .matcher(assertOnlyText(report.resolve("index.html")))
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow();
        assertOnlyText(report.resolve(URI.create(link).getPath()));
        assertEquals(
                1,
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(Files.newInputStream(report.resolve("junit.xml")))
                        .getElementsByTagName("failure")
                        .getLength());
        assertEquals(
                1, Sarif.run(report.resolve("quorate.sarif")).get("results").size());
    }

    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void inTheResultOfAHistory(@ForAll("texts") String name, @ForAll("texts") String value) throws IOException {
        Path history = box.write(name, """
                {"process":0,"type":"invoke","f":"read","key":%1$s}
                {"process":0,"type":"ok","f":"read","key":%1$s,"value":%1$s}
                """.formatted(Mappers.JSON.writeValueAsString("</script>" + value)));
        quorate(1, "history", history.toString(), "--html", box.folder() + "/page.html");
        assertOnlyText(box.folder().resolve("page.html"));
        quorate(2, "history", box.write(name, "{\"process\":" + value).toString());
    }

    @Property(tries = 2, shrinking = ShrinkingMode.OFF)
    void inThePageOfAScenario(@ForAll("texts") String name, @ForAll("texts") String value) throws IOException {
        Path scenario = box.write(
                name + ".txt",
                "# </script>%s\nprotocol raft\nnodes n1 n2 n3\ntimeout n1\n".formatted(value.replaceAll("[\r\n]", "")));
        quorate(0, "show", scenario.toString());
        quorate(0, "show", "--html", box.folder() + "/page.html", scenario.toString());
        assertOnlyText(box.folder().resolve("page.html"));
    }

    private static Run quorate(int status, String... arguments) {
        Run run = Run.of(arguments);
        assertEquals(status, run.status(), run.text());
        assertTrue(run.text().chars().noneMatch(each -> each < ' ' && each != '\n'), run.text());
        return run;
    }

    /** The arguments that a shell makes of a command in the output. */
    private static List<String> wordsOf(Run run, String label) throws IOException {
        String line = run.text()
                .lines()
                .filter(each -> each.startsWith("    " + label))
                .findFirst()
                .orElseThrow();
        Run shell = Run.of(new ProcessBuilder("bash", "-c", "printf '%s\\0' " + line.split("quorate ", 2)[1]));
        return List.of(shell.text().split("\0", 0));
    }

    private String assertOnlyText(Path page) throws IOException {
        String html = Files.readString(page);
        for (String markup : List.of(
                "<img src=y",
                "<script>hit",
                "</script>x",
                box.folder().getFileName().toString())) {
            assertFalse(html.contains(markup), () -> page + " has " + markup);
        }
        return html;
    }
}
