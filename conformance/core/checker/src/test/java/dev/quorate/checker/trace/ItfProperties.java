package dev.quorate.checker.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

class ItfProperties {
    private static final int MAX_STATES = 4;

    @Property(tries = 60)
    void printingAndParsingIsLossless(@ForAll("traces") Trace trace) {
        String text = Itf.print(trace);
        Trace read = Itf.parse(text, "trace");
        assertEquals(trace, read);
        assertEquals(text, Itf.print(read));
        Statistics.collect(trace.loop().isPresent(), trace.states().size() > 1);
        // The random traces must include loops and traces with several states.
        Statistics.coverage(coverage -> {
            coverage.check(true, true).count(n -> n > 0);
            coverage.check(false, true).count(n -> n > 0);
        });
    }

    @Property(tries = 4)
    void aTruncatedTextIsRejected(@ForAll("traces") Trace trace) {
        String text = Itf.print(trace).strip();
        for (int length = 0; length < text.length(); length++) {
            String prefix = text.substring(0, length);
            assertThrows(BadInputException.class, () -> Itf.parse(prefix, "trace"));
        }
    }

    /** Reading a damaged file must give either a trace or a BadInputException, but no other exception. */
    @Property(tries = 100)
    void aDamagedTextIsATraceOrRejected(
            @ForAll("traces") Trace trace, @ForAll int place, @ForAll("damages") String damage) {
        String text = Itf.print(trace);
        int at = Math.floorMod(place, text.length());
        String damaged = text.substring(0, at) + damage + text.substring(at + 1);
        boolean refused = false;
        try {
            Itf.parse(damaged, "trace");
        } catch (BadInputException e) {
            refused = true;
        }
        Statistics.collect(refused);
        Statistics.coverage(coverage -> coverage.check(true).count(n -> n > 0));
    }

    @Provide
    Arbitrary<String> damages() {
        return Arbitraries.of("", "{", "}", "[", "]", "\"", ",", ":", "0", "-", "null", "#", "{\"#set\": 1}");
    }

    /** Without {@code flatAs}: jqwik would build new generators for each try, and its cache of them gets ever slower. */
    @Provide
    Arbitrary<Trace> traces() {
        return Combinators.combine(
                        Arbitraries.of(List.of("x"), List.of("nodes", "network")),
                        Arbitraries.maps(Values.names(), Values.distinct()).ofMaxSize(2),
                        Values.distinct().list().ofSize(2 * MAX_STATES),
                        Values.distinct().list().ofMinSize(1).ofMaxSize(MAX_STATES),
                        Arbitraries.integers().between(-1, MAX_STATES - 1),
                        Arbitraries.integers().between(0, MAX_STATES - 1))
                .as((variables, constants, values, events, loop, refusedAt) -> new Trace(
                        new Trace.Header(
                                "raft",
                                "a-model",
                                "a \"quoted\" trace",
                                constants,
                                refusedAt == 0 || refusedAt >= events.size()
                                        ? OptionalInt.empty()
                                        : OptionalInt.of(refusedAt)),
                        variables,
                        states(variables, values, events),
                        loop < 0 ? OptionalInt.empty() : OptionalInt.of(loop % events.size())));
    }

    private static List<Trace.State> states(List<String> variables, List<Value> values, List<Value> events) {
        List<Trace.State> states = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            Map<String, Value> state = new HashMap<>();
            for (int v = 0; v < variables.size(); v++) {
                state.put(variables.get(v), values.get(i * variables.size() + v));
            }
            states.add(new Trace.State(i == 0 ? Optional.empty() : Optional.of(events.get(i)), state));
        }
        return states;
    }
}
