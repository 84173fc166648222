package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One adapter follows a trace and a log. */
class GivenStepsTest {
    private static final String TICKETS = """
            VARIABLES holders, next
            Init == holders = {} /\\ next = 1
            Take(c) == /\\ holders = {}
                       /\\ holders' = {c} /\\ next' = next + 1
            TakeResult == next
            Give(c) == c \\in holders /\\ holders' = {} /\\ next' = next
            Next == \\E c \\in {"ann", "bob"} : Take(c) \\/ Give(c)
            """;

    private static final String TRACE = """
            {"counterexample": {"state": [
              [1, {"holders": [], "next": 1}], [2, {"holders": ["bob"], "next": 2}], [3, {"holders": [], "next": 2}]]}}""";

    private static final String LOG = """
            {"time": 0.5, "op": "take", "client": "ann", "ticket": 1}
            {"message": "no step"}
            {"op": "take", "client": "bob", "ticket": null}
            {"op": "give", "client": "ann"}
            {"op": "take", "client": "bob", "ticket": 2}
            """;

    @TempDir
    Path folder;

    static class Tickets {
        record State(Set<String> holders, long next) {}

        final Set<String> holders = new HashSet<>();
        private long next = 1;

        OptionalLong take(String client) {
            return holders.isEmpty() && holders.add(client) ? OptionalLong.of(next++) : OptionalLong.empty();
        }

        void give(String client) {
            holders.remove(client);
        }

        State state() {
            return new State(holders, next);
        }
    }

    static final class Keeps extends Tickets {
        @Override
        void give(String client) {
            // The bug.
        }
    }

    private Spec trace(String text) throws IOException {
        return SmallSpecs.spec(folder, TICKETS)
                .alongTrace(
                        Files.writeString(folder.resolve("trace.json"), text).toString());
    }

    private Spec log(String text) throws IOException {
        String file = Files.writeString(folder.resolve("log.ndjson"), text).toString();
        return SmallSpecs.spec(folder, TICKETS).alongLog(file, "op", Map.of("c", "client", "result", "ticket"));
    }

    @Test
    void theCodeMustFollowATrace() throws IOException {
        assertEquals(2, trace(TRACE).isFollowedBy(Tickets::new).steps());
        assertHas(
                "give does not do what the spec does event Give(bob) after Take(bob)",
                failure(trace(TRACE), Keeps::new));
    }

    static final class Reader {
        record Shown(int x) {}

        private int x;

        void read(String client) {
            x = client.equals("bob") ? 9 : 1;
        }

        void reset() {
            x = 0;
        }

        Shown state() {
            return new Shown(x);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        State 2: <Read("bob")>~x = 1                             ; event Read(bob)
        State 2: <Look("bob")>~x = 1                             ; event Read(bob)
        State 2: <read with ([b |-> "ann", c |-> "bob"])>~x = 1  ; event Read(bob)
        State 2: <Next>~x = 1~~Back to state 2: <Read("bob")>    ; event Read(bob)
        State 2: <Read("eve")>~x = 1                             ; does not allow this step
        State 2: <Read("ann")>~x = 0                             ; does not allow this step
        State 2: <Reset>~x = 1                                   ; does not allow this step
        """)
    void aStepIsTheOneThatTheTraceNames(String steps, String message) throws IOException {
        Spec spec = SmallSpecs.spec(folder, """
         VARIABLE x  Init == x = 0  Read(c) == x' = 2  Look(c) == x' = 1  Reset == x' = 0
         Next == Reset \\/ \\E c \\in {"ann", "bob"} : Read(c)
         """);
        Files.writeString(folder.resolve("Small.cfg"), "INIT Init NEXT Next CONSTANT Read <- Look");
        Path trace = Files.writeString(folder.resolve("out"), ("State 1: <Init>~x = 0~~" + steps).replace('~', '\n'));

        assertHas(message, failure(spec.alongTrace(trace.toString()), Reader::new));
    }

    @Test
    void aResultThatMeansNothingIsRefused() throws IOException {
        Spec spec = log(LOG.replace("\"give\",", "\"give\", \"ticket\": \"denied\","));

        assertHas(
                "must be true or false", assertThrows(BadInputException.class, () -> spec.isFollowedBy(Tickets::new)));
    }

    @Test
    void theSpecMustAllowATrace() throws IOException {
        assertHas("next: the spec 2, the trace 3", failure(trace(TRACE.replace("2}]]", "3}]]")), Tickets::new));
    }

    @Test
    void theCodeMustFollowALog() throws IOException {
        Report report = log(LOG).isFollowedBy(Tickets::new);

        assertEquals(List.of(3L, 1L), List.of(report.steps(), report.refused()));
        assertHas("event Give(ann)", failure(log(LOG), Keeps::new));
    }

    @Test
    void aRejectionShowsTheLastStateTheStepAndTheFalseConjunct() throws IOException {
        String message = failure(log(LOG.replace("null", "2")), Tickets::new);

        List.of("log.ndjson:3", "holders = {\"ann\"}", "Small.tla:5:15 Take(c) == /\\ holders = {}", "in Take(\"bob\")")
                .forEach(part -> assertHas(part, message));
        assertHas("log.ndjson:5", failure(log(LOG.replace("2}", "3}")), Tickets::new));
        assertHas("no such step", failure(log(LOG.replace("give", "leave")), Tickets::new));
    }

    @ParameterizedTest
    @CsvSource({
        "client, no field for the parameter c",
        "op, no line has the field op",
        "ticket, no line has the field ticket"
    })
    void aMissingFieldIsRefused(String field, String message) throws IOException {
        Spec spec = log(LOG.replace(field, "other"));

        assertHas(message, assertThrows(BadInputException.class, () -> spec.isFollowedBy(Tickets::new)));
    }
}
