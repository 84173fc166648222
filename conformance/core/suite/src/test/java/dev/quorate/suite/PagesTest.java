package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the Markdown pages of the repository. */
class PagesTest {
    private static final int WIDTH = 100;
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)|^\\[[^\\]]+\\]: (\\S+)");

    private static List<Path> pages() {
        return Repository.files().stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
    }

    @Test
    void theReadmeHasAtMost500Words() throws IOException {
        int words = words(Repository.ROOT.resolve("README.md"));
        assertTrue(words <= 500, words + " words");
    }

    @Test
    void allPagesOutsideTheCourseHaveAtMost25000Words() throws IOException {
        List<Path> pages = pages().stream()
                .filter(page -> !page.startsWith(Repository.ROOT.resolve("conformance/course/chapters")))
                .toList();
        assertTrue(pages.contains(Repository.ROOT.resolve("docs/limits.md")), pages::toString);
        int words = 0;
        for (Path page : pages) {
            words += words(page);
        }
        assertTrue(words <= 25_000, words + " words");
    }

    /** Counts as {@code wc -w} does, with code and tables. */
    private static int words(Path page) throws IOException {
        return Files.readString(page).strip().split("\\s+", -1).length;
    }

    /** Tables, links and indented text stay on one line. */
    @Test
    void proseWrapsAt100Columns() throws IOException {
        List<String> tooLong = new ArrayList<>();
        for (Path page : pages()) {
            boolean isCode = false;
            List<String> lines = Files.readAllLines(page);
            for (int i = 0; i < lines.size(); i++) {
                String line = lines.get(i);
                isCode ^= line.startsWith("```");
                if (!isCode && line.length() > WIDTH && !line.matches("(\\||    |\\[).*")) {
                    tooLong.add(page + ":" + (i + 1));
                }
            }
        }
        assertEquals(List.of(), tooLong);
    }

    /** Only the prover proves. A bounded model is "checked", and a sample is "tested". */
    @Test
    void onlyTheProverAndThoseWhoReportItsResultsSayProved() throws IOException {
        Pattern word = Pattern.compile("(?i)\\b(prove[dns]?|proofs?)\\b");
        Pattern text = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Repository.files().stream()) {
            for (Path file : files.filter(
                            each -> each.toString().matches(".*/conformance/.*/src/main/.*\\.(java|js|html)"))
                    .filter(
                            each -> !each.toString()
                                    .matches(
                                            ".*/(prover/.*|(Prove|Verify|Claims)Command.java|Claims.java|ClaimVerdict.java|ReportIndex.java|SarifReport.java)"))
                    .toList()) {
                text.matcher(Files.readString(file))
                        .results()
                        .filter(literal -> word.matcher(literal.group()).find())
                        .forEach(literal -> found.add(file + ": " + literal.group()));
            }
        }
        assertEquals(List.of(), found);
    }

    @Test
    void theCommentsOfTheCoresNameTracesThatExist() throws IOException {
        Pattern mention = Pattern.compile("quorate show ([\\w/-]+)");
        List<String> traces = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Repository.ROOT.resolve("impl/consensus/src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                mention.matcher(Files.readString(file)).results().forEach(found -> traces.add(found.group(1)));
            }
        }
        assertFalse(traces.isEmpty());
        traces.removeIf(trace -> Files.exists(Repository.ROOT.resolve("traces/" + trace + ".itf.json")));
        traces.removeIf(name -> Files.exists(Repository.ROOT.resolve("traces/scenarios/" + name + ".txt")));
        assertEquals(List.of(), traces);
    }

    @Test
    void linksLeadToFilesAndHeadings() throws IOException {
        List<String> broken = new ArrayList<>();
        List<Path> pages = pages();
        assertTrue(pages.size() > 10, pages::toString);
        for (Path page : pages) {
            for (String line : Files.readAllLines(page)) {
                LINK.matcher(line)
                        .results()
                        .map(link -> link.group(1) == null ? link.group(2) : link.group(1))
                        .filter(target -> !target.contains("://"))
                        .filter(target -> !exists(page, target))
                        .forEach(target -> broken.add(page + ": " + target));
            }
        }
        assertEquals(List.of(), broken);
    }

    private static boolean exists(Path page, String link) {
        String[] parts = link.split("#", -1);
        Path file = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        if (isInDeletedPart(file)) {
            return true;
        } else if (parts.length == 1 || !Files.exists(file)) {
            return Files.exists(file);
        }
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith("#"))
                    .map(line -> line.toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\w -]", "")
                            .strip()
                            .replace(' ', '-'))
                    .anyMatch(parts[1]::equals);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The core passes its tests if all other folders of conformance are deleted, and the server. */
    private static boolean isInDeletedPart(Path file) {
        return !Files.exists(Repository.ROOT.resolve("conformance/server"))
                && Repository.ROOT
                        .relativize(file.normalize())
                        .toString()
                        .matches("(conformance/(?!core/)|impl/(?!consensus/))\\w+(/.*)?");
    }
}
