package dev.quorate.conformance.mapping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs of programs that do not know Quorate, and of specs that do not either. */
class LogCheckTest {
    private static final Path EXAMPLES = Path.of("src/test/resources/logs");

    @TempDir
    private Path folder;

    /** Two machines write plain text, and their clocks differ. */
    @Test
    void aHastyCoordinatorIsFound() throws Exception {
        Path right = Files.createDirectory(folder.resolve("right"));
        Path hasty = Files.createDirectory(folder.resolve("hasty"));
        program("two-phase.sh", right.toString());
        program("two-phase.sh", hasty.toString(), "hasty");

        LogCheck found = check(EXAMPLES.resolve("two-phase.yaml"), List.of(right, hasty));

        assertExplained(found.runs().get(0), 10);
        assertUnexplained(
                found.runs().get(1),
                "coordinator.log:3",
                "event     decided that all are committed: TMDecide(committed)",
                "it allows TMDecide(\"aborted\"), TMRcvPrepared(r1)");
        assertEquals(0, found.actions().get("RMChooseToAbort"));
        assertEquals(6, found.actions().get("RMPrepare"));
    }

    /** A program writes JSON, and does not say everything in each line. */
    @Test
    void aQueueThatIsAStackIsFound() throws Exception {
        Path right = Files.writeString(folder.resolve("right.log"), program("queue.sh"));
        Path stack = Files.writeString(folder.resolve("stack.log"), program("queue.sh", "stack"));

        LogCheck found = check(EXAMPLES.resolve("queue.yaml"), List.of(right, stack));

        assertExplained(found.runs().get(0), 13);
        assertUnexplained(
                found.runs().get(1),
                "stack.log:4",
                "leave 3 states possible",
                "differs   Head(queue): the spec \"a\", the log \"b\"");
        LogCheck.StateCoverage states = found.states().orElseThrow();
        assertEquals(40, states.all());
        assertTrue(states.reached() > 1 && states.reached() < 40, states::toString);
    }

    /** Messages are in flight when the log starts, one of them gets lost, and lines do not name all fields. */
    @Test
    void aLogWithoutStatesIsExplained() throws IOException {
        spec(
                "Post",
                "VARIABLES bag, read",
                "Init == bag = {[id |-> 1, to |-> a], [id |-> 2, to |-> b]} /\\ read = <<>>",
                "Deliver(m) == read' = Append(read, m.id) /\\ bag' = bag \\ {m}",
                "Lose == \\E m \\in bag : bag' = bag \\ {m} /\\ UNCHANGED read",
                "Send(id, to) == bag' = bag \\cup {[id |-> id, to |-> to]} /\\ UNCHANGED read",
                "Next == (\\E m \\in bag : Deliver(m)) \\/ Lose \\/ \\E id \\in 1..9, to \\in {a, b} : Send(id, to)");
        Path mapping = mapping(
                "spec: Post.tla",
                "events:",
                "  begin: Init",
                "  got .*for (?<to>\\w): {action: Deliver, where: {m.to: $to}}",
                "  got (?<id>\\d): {action: Deliver, where: {m.id: $id}}",
                "  passed on (?<id>\\d): ['Deliver(_)', 'Send($id, _)']",
                "  (?<count>\\w+) left:",
                "state:",
                "  Cardinality(bag): $count",
                "values: {none: 0}",
                "hidden: [Lose]",
                "skip: ^--");

        LogCheck found = check(
                mapping,
                List.of(
                        log("lost", "got 1", "-- idle", "none left"),
                        log("twice", "got 2", "got 2"),
                        log("again", "got 2", "begin", "got 2", "got one for a"),
                        log("passed", "passed on 3", "2 left", "got 3", "1 left"),
                        log("found", "got 1", "2 left")));

        assertExplained(found.runs().get(0), 2);
        assertUnexplained(found.runs().get(1), "twice.log:2", "differs   m.id: the spec 1, the log 2");
        assertExplained(found.runs().get(2), 4);
        assertExplained(found.runs().get(3), 4);
        assertUnexplained(found.runs().get(4), "found.log:2", "differs   Cardinality(bag): the spec ");
        assertEquals(List.of("Deliver", "Send"), List.copyOf(found.actions().keySet()));
    }

    /** The log starts in the middle of a run. Each process has its own file, with vector clocks. */
    @Test
    void aLogThatStartsAnywhereIsExplained() throws IOException {
        spec(
                "Token",
                "VARIABLE at",
                "Init == at = 0",
                "Pass(n) == at = n /\\ at' = (n + 1) % 5",
                "Next == \\E n \\in 0..4 : Pass(n)");
        Path mapping = mapping(
                "spec: Token.tla",
                "event: $e",
                "events: {pass: Pass($n), see: }",
                "state: {at: $at}",
                "start: at \\in 0..4",
                "order: $vc");
        List<Path> right = List.of(
                log("p3", "{'e':'pass','vc':{'3':1}}", "{'e':'see','at':1,'vc':{'3':3,'4':2,'0':1}}"),
                log("p4", "{'e':'pass','n':4,'vc':{'3':1,'4':1}}"),
                log("p0", "{'e':'pass','vc':{'3':1,'4':1,'0':1}}"));

        assertExplained(check(mapping, right).runs().get(0), 4);
        assertUnexplained(
                check(mapping, right.subList(0, 2)).runs().get(0), "p3.log:2", "differs   at: the spec 0, the log 1");
    }

    @Test
    void aLogThatSaysTooLittleIsUndecided() throws IOException {
        spec(
                "Bits",
                "VARIABLES bits, time",
                "Init == bits = {} /\\ time = 0",
                "Flip(i) == bits' = (IF i \\in bits THEN bits \\ {i} ELSE bits \\cup {i}) /\\ time' = time + 1",
                "Next == \\E i \\in 1..150 : Flip(i)");

        Validation run = check(
                        mapping("spec: Bits.tla", "events: {flip: Flip}"),
                        List.of(log("bits", "flip", "flip", "flip", "flip", "flip")))
                .runs()
                .get(0);

        assertEquals(Status.UNDECIDED, run.status());
        assertTrue(run.story().get(0).contains("They differ most in bits, which has"), () -> "" + run.story());
    }

    @Test
    void aWrongMappingIsRefused() throws IOException {
        spec("Count", "VARIABLE n", "Init == n = 0", "Add(k) == n' = n + k", "Next == \\E k \\in 1..3 : Add(k)");
        String spec = "spec: Count.tla";
        assertRefused("events: missing", spec);
        assertRefused("spec: there is no file", "spec: Cuont.tla", "events: {a: Add}");
        assertRefused("evnets: unknown; expected one of config, event, events", spec, "evnets: {a: Add}");
        assertRefused("Sub: the spec has no such action; it has Next, Add", spec, "events: {a: Sub}");
        assertRefused("Add: expected 1 arguments (k), found 2", spec, "events: {a: 'Add(1, 2)'}");
        assertRefused("events.(: this is not a regular expression", spec, "events: {(: Add}");
        assertRefused("m + 1: Unknown operator: `m'", spec, "events: {a: Add}", "state: {m + 1: 1}");
        assertRefused("a.log:1: no rule for \"a\"; add it to `events` or `skip`", spec, "events: {b: Add}");
        assertRefused("mapping.yaml:2: ", spec, "events: {");
    }

    private void assertRefused(String message, String... mapping) throws IOException {
        Path log = log("a", "a");
        Path file = mapping(mapping);
        String refusal = assertThrows(BadInputException.class, () -> check(file, List.of(log)))
                .getMessage();
        assertTrue(refusal.contains(message), () -> "expected \"" + message + "\" in: " + refusal);
    }

    private void spec(String name, String... definitions) throws IOException {
        List<String> module = new ArrayList<>(
                List.of("---- MODULE " + name + " ----", "EXTENDS Naturals, Sequences, FiniteSets", "CONSTANTS a, b"));
        module.addAll(List.of(definitions));
        module.add("====");
        Files.write(folder.resolve(name + ".tla"), module);
        Files.writeString(folder.resolve(name + ".cfg"), "INIT Init\nNEXT Next\nCONSTANTS a = a\nb = b\n");
    }

    private Path mapping(String... lines) throws IOException {
        return Files.write(folder.resolve("mapping.yaml"), List.of(lines));
    }

    private Path log(String name, String... lines) throws IOException {
        return Files.writeString(
                folder.resolve(name + ".log"), String.join("\n", lines).replace('\'', '"'));
    }

    private static LogCheck check(Path mapping, List<Path> logs) {
        return LogCheck.of(mapping, logs, List.of(), true, TlcOptions.DEFAULT, line -> {});
    }

    private static String program(String name, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder("sh", EXAMPLES.resolve(name).toString());
        program.command().addAll(List.of(arguments));
        Process process = program.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private static void assertExplained(Validation run, long events) {
        assertEquals(Status.OK, run.status(), () -> String.join("\n", run.story()));
        assertEquals(events, run.explained());
    }

    private static void assertUnexplained(Validation run, String place, String... texts) {
        String story = String.join("\n", run.story()).replaceAll("\n +", " ");
        assertEquals(Status.FAILED, run.status(), story);
        assertTrue(story.endsWith(place), () -> "expected " + place + " in: " + story);
        for (String text : texts) {
            assertTrue(story.contains(text), () -> "expected \"" + text + "\" in: " + story);
        }
    }
}
