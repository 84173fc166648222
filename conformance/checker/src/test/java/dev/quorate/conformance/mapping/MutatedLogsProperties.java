package dev.quorate.conformance.mapping;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** A log is accepted exactly as far as a second model of the same protocol, written in Java, explains it. */
@Tag("long")
class MutatedLogsProperties {
    private static final String SPEC = """
            VARIABLES holder, token, asked
            Init == holder = "nobody" /\\ token = 0 /\\ asked = {}
            Ask(m) == asked' = asked \\cup {m} /\\ UNCHANGED <<holder, token>>
            Grant(c, t) == holder' = c /\\ token' = t
            Refuse(m) == UNCHANGED <<holder, token>>
            Answer(m) == /\\ asked' = asked \\ {m}
                         /\\ CASE m.t <= token -> Refuse(m)
                              [] OTHER -> holder = "nobody" /\\ Grant(m.c, m.t)
            Expire == holder # "nobody" /\\ holder' = "nobody" /\\ UNCHANGED <<token, asked>>
            Next == \\/ \\E c \\in Client, t \\in Nat \\ {token} : holder # c /\\ Ask([c |-> c, t |-> t])
                    \\/ \\E m \\in asked : Answer(m)
                    \\/ Expire
            """;
    private static final String RULES = """
            event: $op
            events:
              ask: {action: Ask, where: {m.c: $c, m.t: $t}}
              grant: [optional Expire, 'Grant($c, $t)']
              refuse: {action: Refuse, where: {m.c: $c, m.t: $t}}
              expire: Expire
            """;
    private static final List<String> OPERATIONS = List.of("ask", "grant", "refuse", "expire");
    private static final String NOBODY = "nobody";

    private record Request(String client, int token) {}

    /** A line. If the client is empty, the line does not name it. */
    private record Line(String operation, String client, int token) {
        static Line any(Random random) {
            return new Line(
                    OPERATIONS.get(random.nextInt(OPERATIONS.size())),
                    List.of("a", "b", "").get(random.nextInt(3)),
                    (random.nextInt(7) - 1) * 300_000_000);
        }

        @Override
        public String toString() {
            return "{'op':'%s',%s't':%d}".formatted(operation, client.isEmpty() ? "" : "'c':'" + client + "',", token);
        }
    }

    private record State(String holder, int token, Set<Request> asked) {
        Stream<State> after(String operation, Request request) {
            Set<Request> changed = new HashSet<>(asked);
            boolean isAllowed = switch (operation) {
                case "ask" -> request.token >= 0 && request.token != token && !holder.equals(request.client);
                case "grant" -> changed.remove(request) && request.token > token;
                case "refuse" -> changed.remove(request) && request.token <= token;
                default -> !holder.equals(NOBODY);
            };
            if (operation.equals("ask")) {
                changed.add(request);
            }
            State next = switch (operation) {
                case "grant" -> new State(request.client, request.token, changed);
                case "expire" -> new State(NOBODY, token, changed);
                default -> new State(holder, token, changed);
            };
            return isAllowed ? Stream.of(next) : Stream.empty();
        }
    }

    @Property(tries = 3, shrinking = ShrinkingMode.OFF)
    void aLogIsExplainedAsFarAsABehaviourHasIt(@ForAll long seed) throws IOException {
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "mutated-logs");
        Example example = new Example(folder, SPEC, RULES);
        Random random = new Random(seed);
        List<List<Line>> logs = new ArrayList<>();
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            logs.add(i % 4 == 0 ? walk(random) : mutated(walk(random), random));
            files.add(example.log(logs.get(i).stream().map(Line::toString).collect(Collectors.joining(";"))));
        }

        List<Validation> runs = example.check(files, TlcOptions.DEFAULT).runs();

        for (int i = 0; i < logs.size(); i++) {
            int explained = explained(logs.get(i));
            String log = files.get(i) + ": " + runs.get(i).story();
            assertEquals(
                    explained == logs.get(i).size() ? Status.OK : Status.FAILED,
                    runs.get(i).status(),
                    log);
            assertEquals(explained, runs.get(i).explained(), log);
        }
    }

    private static List<Line> walk(Random random) {
        List<Line> log = new ArrayList<>();
        for (int i = 0; i < 60 && log.size() < 12; i++) {
            log.add(Line.any(random));
            log.subList(explained(log), log.size()).clear();
        }
        return log;
    }

    private static List<Line> mutated(List<Line> log, Random random) {
        log.add(random.nextInt(log.size() + 1), Line.any(random));
        switch (random.nextInt(3)) {
            case 0 -> log.remove(random.nextInt(log.size()));
            case 1 -> Collections.swap(log, random.nextInt(log.size()), random.nextInt(log.size()));
            default -> {}
        }
        return log;
    }

    /** The number of lines at the start of a log that some behaviour has. */
    private static int explained(List<Line> log) {
        Set<State> states = Set.of(new State(NOBODY, 0, Set.of()));
        for (int i = 0; i < log.size(); i++) {
            Line line = log.get(i);
            Set<State> after = new HashSet<>();
            for (String client : line.client.isEmpty() ? List.of("a", "b") : List.of(line.client)) {
                Request request = new Request(client, line.token);
                states.forEach(state -> state.after(line.operation, request).forEach(after::add));
            }
            if (after.isEmpty()) {
                return i;
            }
            states = after;
        }
        return log.size();
    }
}
