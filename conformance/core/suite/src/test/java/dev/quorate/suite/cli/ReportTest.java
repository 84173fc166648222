package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** Tests the report of {@code quorate verify}, mostly for a run that fails. */
@Tag("long")
class ReportTest {
    private static final String SPEC = """
            ---- MODULE Counter ----
            EXTENDS Naturals
            VARIABLES x, event
            Init == x = 0 /\\ event = [type |-> "Start"]
            Next == x' = (x + 1) % 5 /\\ event' = [type |-> "<Count>"]
            Small == x < 3
            View == x
            ====
            """;

    private static final String MODEL = """
            \\* Counts to < 3 & "more".
            \\* @module Counter
            \\* @expect verified
            \\* @distinct 5
            INIT Init
            NEXT Next
            VIEW View
            INVARIANT Small
            """;

    @TempDir
    private Path folder;

    @Test
    void aFailureIsInThePageAndInTheFilesForCiSystems() throws IOException, ParserConfigurationException, SAXException {
        verify().assertEnds(1, "index.html");
        Path report = folder.resolve("report");

        String index = Files.readString(report.resolve("index.html"));
        assertTrue(index.contains("✕ Not as expected"), index);
        assertTrue(index.contains("Counts to &lt; 3 &amp; &quot;more&quot;."), index);
        assertTrue(index.contains("href=\"failures/counter/model.html\""), index);
        assertTrue(index.contains("href=\"traces/raft/two-leaders.html\""), index);
        assertTrue(Files.exists(report.resolve("failures/counter/model.html")));
        assertTrue(index.contains("class=\"number\">states</th>"), "a heading stands above its numbers");
        assertTrue(
                Files.readString(report.resolve("traces/raft/two-leaders.html")).contains("src=\"../../viewer.js\""));
        assertTrue(Files.exists(report.resolve("viewer.js")));

        Element suites = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.resolve("junit.xml").toFile())
                .getDocumentElement();
        assertEquals("2", suites.getAttribute("tests"));
        assertEquals("1", suites.getAttribute("failures"));
        Element failure = (Element) suites.getElementsByTagName("failure").item(0);
        assertEquals("expected no violation, found a violation of Small", failure.getAttribute("message"));
        assertEquals("model", ((Element) failure.getParentNode()).getAttribute("name"));

        JsonNode run = Sarif.run(report.resolve("quorate.sarif"));
        assertEquals(1, run.get("results").size());
        JsonNode result = run.get("results").get(0);
        JsonNode rule = run.at("/tool/driver/rules")
                .get(result.get("ruleIndex").intValue())
                .get("id");
        assertEquals(result.get("ruleId"), rule);
        JsonNode place = result.at("/locations/0/physicalLocation");
        assertTrue(place.at("/artifactLocation/uri").textValue().endsWith("specs/counter/Counter.tla"));
        assertEquals(6, place.at("/region/startLine").intValue(), "the definition of Small");
        assertTrue(result.at("/message/text").textValue().contains("a violation of Small"));
    }

    @Test
    void aReportOnOneSpecLeavesOutTheTracesOfOthers() throws IOException {
        verify("counter").assertEnds(1, "index.html");
        assertFalse(Files.exists(folder.resolve("report/traces")));
    }

    @Test
    void aTraceOutsideTheFoldersOfTheSpecsIsNeverLeftOut() throws IOException {
        write("traces/loose.itf.json", Files.readString(Repository.ROOT.resolve("traces/raft/two-leaders.itf.json")));
        verify("counter").assertEnds(1, "index.html");
        assertTrue(Files.exists(folder.resolve("report/traces/raft/loose.html")));
    }

    @Tag("full")
    @Test
    void aProtocolWithCodeIsConfirmedAndSimulated() throws IOException {
        Run.of(
                        "verify",
                        "basic-paxos/one-acceptor",
                        "basic-paxos/forget-promise",
                        "--output=" + folder,
                        "--report=" + folder.resolve("report"))
                .assertEnds(0, "confirms the engine on basic-paxos/one-acceptor", "lines of a log explained   ok");
        String index = Files.readString(folder.resolve("report/index.html"));
        // The steps of both simulations, which heal their clusters at the end.
        assertTrue(index.matches("(?s).*>\\d\\d,\\d{3}<.*"), index);
        assertTrue(index.contains(">forget-promise<"), index);
    }

    private Run verify(String... specs) throws IOException {
        write("specs/counter/Counter.tla", SPEC);
        write("specs/counter/models/model.cfg", MODEL);
        Path trace = Path.of("traces/raft/two-leaders.itf.json");
        write(trace.toString(), Files.readString(Repository.ROOT.resolve(trace)));
        Stream<String> options = Stream.of(
                "verify",
                "--home=" + folder,
                "--output=" + folder.resolve("output"),
                "--report=" + folder.resolve("report"));
        return Run.of(Stream.concat(options, Stream.of(specs)).toArray(String[]::new));
    }

    @Test
    void aFileInPlaceOfTheFolderIsReportedAtOnce() throws IOException {
        write("file", "");
        Run.of("verify", "--report", folder.resolve("file").toString()).assertEnds(2, "this is a file");
    }

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
