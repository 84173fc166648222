package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.Repository;
import dev.quorate.suite.claim.Claim;
import dev.quorate.suite.claim.Claims;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands in {@code README.md} and {@code specs/TOUR.md}, and compares their output with these pages. */
class TourTest {
    private static final Path SPECS = Repository.ROOT.resolve("specs");
    private static final String INDENT = "    ";
    private static final String COMMAND = INDENT + "./quorate ";

    /** Not executed here, because {@code ModelsTest} and {@code ClaimsTest} check the same results. */
    private static final String CLAIMS = "claims";

    /** Commands that take minutes, or run until Ctrl-C. Other tests execute them. */
    private static final Set<String> ELSEWHERE = Set.of("verify", "serve", "client");

    private static final Path README = Repository.ROOT.resolve("README.md");

    private record Stop(String command, List<String> promised) {}

    @TestFactory
    Stream<DynamicTest> aCommandPrintsWhatTheTourPromises() throws IOException {
        List<Stop> stops = stops(Files.readAllLines(SPECS.resolve("TOUR.md")));
        assertTrue(stops.size() > 20, "commands: " + stops.size());
        return tests(stops);
    }

    @Tag("long")
    @TestFactory
    Stream<DynamicTest> aCommandPrintsWhatTheFirstPagePromises() throws IOException {
        return tests(stops(Files.readAllLines(README)));
    }

    @ParameterizedTest
    @CsvSource({"tla,  specs/raft/Raft.tla", "java, impl/consensus/src/main/java/dev/quorate/raft/Raft.java"})
    void theFirstPageShowsTheCodeAsItIs(String language, String file) throws IOException {
        String page = Files.readString(README);
        int start = page.indexOf("```" + language) + 3 + language.length();
        String code = page.substring(start, page.indexOf("```", start));
        assertTrue(plain(Files.readString(Repository.ROOT.resolve(file))).contains(plain(code)), code);
    }

    private static Stream<DynamicTest> tests(List<Stop> stops) {
        return stops.stream()
                .filter(stop -> !ELSEWHERE.contains(stop.command.split(" ", -1)[0]))
                .filter(stop -> !stop.command.equals(CLAIMS))
                .map(stop -> DynamicTest.dynamicTest(stop.command, () -> follow(stop)));
    }

    private static List<Stop> stops(List<String> lines) {
        List<Stop> stops = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(COMMAND)) {
                int end = i + 1;
                while (end < lines.size() && lines.get(end).startsWith(INDENT)) {
                    end++;
                }
                stops.add(new Stop(lines.get(i).substring(COMMAND.length()), lines.subList(i + 1, end)));
            }
        }
        return stops;
    }

    private static void follow(Stop stop) {
        List<String> words = List.of(stop.command.split(" "));
        if (words.get(0).equals(CLAIMS) && !words.contains("--list")) {
            List<Claim> claims = Claims.read(SPECS.resolve("claims.yaml")).select(words.subList(1, words.size()));
            assertEquals(
                    claims.stream().map(TourTest::decided).collect(Collectors.joining("\n")),
                    stop.promised.stream().map(TourTest::plain).collect(Collectors.joining("\n")));
            return;
        }
        Run run = Run.of(words.toArray(String[]::new));
        assertEquals(0, run.status(), run::text);
        String promise = stop.promised.stream()
                .map(line -> Stream.of(plain(line).split("…", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")))
                .collect(Collectors.joining("(?s:.*\\n)?"));
        String printed = run.text().lines().map(TourTest::plain).collect(Collectors.joining("\n"));
        assertTrue(
                Pattern.compile(promise).matcher(printed).find(),
                () -> "promised:\n" + String.join("\n", stop.promised) + "\nprinted:\n" + run.text());
    }

    private static String decided(Claim claim) {
        return claim.id() + " " + claim.verdict() + " " + claim.finds() + " … ok";
    }

    /** Removes the spaces that only align columns. */
    private static String plain(String line) {
        return line.strip().replaceAll("\\s+", " ");
    }

    @Test
    void theFilesToReadExist() throws IOException {
        List<Path> folders = List.of(
                SPECS,
                Repository.ROOT.resolve("impl/consensus/src/main/java/dev/quorate"),
                Repository.ROOT.resolve("impl/machines/src/main/java/dev/quorate"));
        for (String line : Files.readAllLines(SPECS.resolve("TOUR.md"))) {
            if (line.startsWith("*Read* ")) {
                Pattern.compile("`([^`]+)`")
                        .matcher(line)
                        .results()
                        .map(file -> file.group(1))
                        .forEach(file -> assertTrue(
                                folders.stream().anyMatch(folder -> Files.exists(folder.resolve(file))),
                                () -> "there is no " + file));
            }
        }
    }

    @Test
    void wrongOutputIsFound() {
        Stop wrong = new Stop("show --delays fast-paxos/two-delays", List.of("3 message delays: …"));
        Stop right = new Stop("show --delays fast-paxos/two-delays", List.of("2 message delays: …"));
        follow(right);
        boolean found = false;
        try {
            follow(wrong);
        } catch (AssertionError e) {
            found = e.getMessage().contains("promised");
        }
        assertTrue(found);
    }
}
