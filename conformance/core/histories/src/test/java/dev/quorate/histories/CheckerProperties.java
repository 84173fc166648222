package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;

/** Compares the checker with {@link BruteForce} on small random histories. */
class CheckerProperties {
    private static final int MOST_OPERATIONS = 7;

    /** What a client does next: make a call, or finish its open call. */
    record Act(int client, int choice, int ending, int first, int second) {}

    @Property(tries = 2000)
    void theVerdictOnARegisterMatchesBruteForce(@ForAll("acts") List<Act> acts) {
        assertMatchesBruteForce(new RegisterModel(false, Datum.nil()), history(acts, CheckerProperties::register));
    }

    @Property(tries = 4000)
    void theVerdictOnACasRegisterMatchesBruteForce(@ForAll("acts") List<Act> acts, @ForAll boolean failedCompared) {
        History history = history(acts, CheckerProperties::casRegister);
        assertMatchesBruteForce(new RegisterModel(true, Datum.nil()), history, failedCompared);
    }

    @Property(tries = 2000)
    void theVerdictOnAStoreMatchesBruteForce(@ForAll("acts") List<Act> acts) {
        assertMatchesBruteForce(new KeyValueModel(Datum.nil()), history(acts, CheckerProperties::keyValue));
    }

    @Property(tries = 1500)
    void theVerdictOnADecisionMatchesBruteForce(@ForAll("acts") List<Act> acts) {
        assertMatchesBruteForce(new ConsensusModel(), history(acts, CheckerProperties::proposal));
    }

    /** With memory for two configurations, the verdict may become unknown, but never the opposite. */
    @Property(tries = 2000)
    void aLimitNeverReversesTheVerdict(@ForAll("acts") List<Act> acts) {
        History history = history(acts, CheckerProperties::casRegister);
        if (history.operations().isEmpty()) {
            return;
        }
        ObjectModel<?> model = new RegisterModel(true, Datum.nil());
        Verdict verdict = Checker.of(model).check(history).verdict();
        Verdict limited = new Checker(
                        Optional.of(model),
                        Consistency.LINEARIZABLE,
                        new SearchLimits(Duration.ofMinutes(1), 2),
                        false,
                        Optional.empty())
                .check(history)
                .verdict();
        assertTrue(limited == verdict || limited == Verdict.UNKNOWN, () -> verdict + " became " + limited);
        Statistics.collect(limited);
        Statistics.coverage(coverage -> {
            for (Verdict each : Verdict.values()) {
                coverage.check(each).percentage(p -> p > 2);
            }
        });
    }

    private static <S> void assertMatchesBruteForce(ObjectModel<S> model, History history) {
        assertMatchesBruteForce(model, history, false);
    }

    private static <S> void assertMatchesBruteForce(ObjectModel<S> model, History history, boolean failedCompared) {
        if (history.operations().isEmpty()) {
            return;
        }
        boolean expected = Objects.split(history, model, failedCompared).values().stream()
                .allMatch(operations -> BruteForce.isLinearizable(model, operations));
        HistoryReport report = new Checker(
                        Optional.of(model),
                        Consistency.LINEARIZABLE,
                        SearchLimits.standard(),
                        failedCompared,
                        Optional.empty())
                .check(history);
        Verdict passed = history.hasSuccess() ? Verdict.YES : Verdict.UNKNOWN;
        assertEquals(expected ? passed : Verdict.NO, report.verdict(), history::toString);
        for (ObjectReport object : report.objects()) {
            if (object.verdict() == Verdict.YES) {
                assertIsLinearization(model, object);
            } else {
                assertIsFirstFault(model, object.operations(), object.finding().orElseThrow());
                assertIsFirstFault(
                        model,
                        Checker.smallest(report, object).operations(),
                        object.finding().orElseThrow());
            }
        }
        boolean pending = history.operations().stream().anyMatch(operation -> operation.outcome() == Outcome.INFO);
        Statistics.collect(expected, pending);
        Statistics.coverage(coverage -> {
            for (boolean verdict : new boolean[] {true, false}) {
                for (boolean info : new boolean[] {true, false}) {
                    coverage.check(verdict, info).percentage(p -> p > 4);
                }
            }
        });
    }

    private static <S> void assertIsLinearization(ObjectModel<S> model, ObjectReport object) {
        List<RecordedOperation> order = object.order();
        S state = model.initial();
        for (int i = 0; i < order.size(); i++) {
            RecordedOperation next = order.get(i);
            state = model.effect(next).apply(state).orElseThrow();
            assertTrue(
                    order.stream()
                            .limit(i)
                            .allMatch(each -> !each.equals(next) && each.invokedAt() < next.returnedAt()),
                    object::toString);
        }
        assertTrue(
                object.operations().stream().allMatch(each -> each.outcome() != Outcome.OK || order.contains(each)),
                object::toString);
    }

    /** The operations are wrong with the response that a finding names, and right without it. */
    private static void assertIsFirstFault(ObjectModel<?> model, List<RecordedOperation> operations, Finding finding) {
        int response = finding.stuck().returnedAt();
        assertFalse(BruteForce.isLinearizable(model, operations, response), finding::toString);
        assertTrue(BruteForce.isLinearizable(model, operations, response - 1), finding::toString);
    }

    /** The call that an act makes, together with its result. */
    private interface Vocabulary {
        RecordedOperation call(Act act);
    }

    private static RecordedOperation register(Act act) {
        return act.choice % 2 == 0
                ? call("read", Optional.empty(), Datum.nil(), small(act.first))
                : call("write", Optional.empty(), small(1 + act.first % 2), Datum.nil());
    }

    private static RecordedOperation casRegister(Act act) {
        return act.choice % 3 == 2
                ? call(
                        "cas",
                        Optional.empty(),
                        new Datum.Items(List.of(small(act.first), small(act.second))),
                        Datum.nil())
                : register(act);
    }

    private static RecordedOperation keyValue(Act act) {
        Optional<Datum> key = Optional.of(new Datum.Text(act.second % 2 == 0 ? "x" : "y"));
        Datum text = new Datum.Text("ab".substring(act.first % 3));
        return switch (act.choice % 6) {
            case 0, 1 -> call("get", key, Datum.nil(), act.first % 3 == 2 ? Datum.nil() : text);
            case 2 -> call("append", key, text, Datum.nil());
            case 3 -> call("delete", key, Datum.nil(), Datum.nil());
            case 4 ->
                call("cas", key, new Datum.Items(List.of(text, new Datum.Text("b"))), new Datum.Bool(act.ending > 3));
            default -> call("put", key, act.ending == 2 ? small(1) : text, Datum.nil());
        };
    }

    private static RecordedOperation proposal(Act act) {
        return call("propose", Optional.empty(), small(1 + act.first), small(act.choice == 5 ? 2 : 1));
    }

    private static Datum small(int value) {
        return value == 0 ? Datum.nil() : new Datum.Int(value);
    }

    private static RecordedOperation call(String function, Optional<Datum> key, Datum argument, Datum result) {
        return new RecordedOperation(
                0, function, key, argument, Outcome.OK, result, OptionalLong.empty(), 0, RecordedOperation.NEVER, 1, 0);
    }

    private static History history(List<Act> acts, Vocabulary vocabulary) {
        History.Builder builder = new History.Builder("history");
        RecordedOperation[] open = new RecordedOperation[4];
        int[] generation = new int[4];
        int calls = 0;
        for (Act act : acts) {
            long process = act.client + 10L * generation[act.client];
            RecordedOperation answered = open[act.client];
            if (answered == null) {
                if (calls++ == MOST_OPERATIONS) {
                    break;
                }
                open[act.client] = vocabulary.call(act);
                builder.invoke(
                        process, open[act.client].function(), open[act.client].key(), open[act.client].argument());
                continue;
            }
            open[act.client] = null;
            switch (act.ending) {
                case 0 -> builder.fail(process);
                case 1 -> {
                    builder.info(process);
                    generation[act.client]++;
                }
                default -> builder.ok(process, answered.result());
            }
        }
        for (int client = 0; client < open.length; client++) {
            if (open[client] != null) {
                builder.ok(client + 10L * generation[client], open[client].result());
            }
        }
        return builder.build();
    }

    @Provide
    Arbitrary<List<Act>> acts() {
        Arbitrary<Act> act = Combinators.combine(
                        Arbitraries.integers().between(0, 3),
                        Arbitraries.integers().between(0, 5),
                        Arbitraries.integers().between(0, 11),
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.integers().between(0, 2))
                .as(Act::new);
        return act.list().ofMinSize(6).ofMaxSize(16).map(ArrayList::new);
    }
}
