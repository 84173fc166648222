package dev.quorate.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which transactions each consistency model allows. */
class TransactionsTest {
    private static final MultiRegisterModel MODEL = new MultiRegisterModel(Datum.nil());

    /**
     * Transactions that overlap, separated by semicolons. The last column has the strongest models that allow them: ser
     * for serializable, si for snapshot isolation, rc for read committed.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            append x 1, append y 1; append x 2, append y 2; r x [1 2], r y [1 2]          | -                           | ser
            append x 1, append y 1; append x 2, append y 2; r x [1 2], r y [2 1]          | G0 (dirty write)            | -
            fail append x 1; r x [1]                                                     | G1a (aborted read)          | -
            append x 1, append x 2; r x [1]                                              | G1b (intermediate read)     | -
            append x 1, r y [1]; append y 1, r x [1]                                     | G1c (circular information flow) | -
            append x 1, r y [1]; append x 2, append y 1; r x [1 2]                       | G1c (circular information flow) | -
            append x 1, append y 1; r x nil, r y [1]                                     | G-single (read skew)        | rc
            append x 1, append y 1; r x nil, r y [1]; r x [1]                            | G-single (read skew)        | rc
            r x nil, append x 1; r x nil, append x 2                                     | lost update                 | rc
            r x nil, append x 1; r x nil, append x 2; r x [1 2]                          | G-single (read skew)        | rc
            r x nil, append y 1; r y nil, append x 1                                     | G2 (write skew)             | si
            r x nil, append y 1; r y nil, r x [1]; append x 1                            | G2 (write skew)             | si
            append x 1, r x nil                                                          | internal                    | -
            r x [1], append x 1                                                          | internal                    | -
            append x 1; append x 2; r x [1 2]; r x [2 1]                                 | incompatible order          | -
            append x 1; r x [1 1]                                                        | duplicate                   | -
            append x 1; r x [1 2]                                                        | phantom                     | -
            info append x 1, append y 1; r x [1], r y nil                                | G-single (read skew)        | rc
            info append x 1; r x nil                                                     | -                           | ser
            """)
    void anAnomalyViolatesTheModelsThatForbidIt(String transactions, String anomaly, String allowed) {
        History history = overlapping(transactions);
        List<Consistency> models =
                List.of(Consistency.READ_COMMITTED, Consistency.SNAPSHOT_ISOLATION, Consistency.SERIALIZABLE);
        int allowing = allowed == null ? 0 : 1 + List.of("rc", "si", "ser").indexOf(allowed);
        for (Consistency model : models) {
            Verdict expected = models.indexOf(model) < allowing ? Verdict.YES : Verdict.NO;
            assertEquals(expected, check(history, model).verdict(), model::toString);
        }
        if (anomaly != null) {
            assertEquals(
                    anomaly, story(check(history, Consistency.SERIALIZABLE)).get(0));
        }
    }

    private static History overlapping(String transactions) {
        List<String> texts = Arrays.asList(transactions.strip().split("; *", -1));
        StringBuilder events = new StringBuilder();
        for (String type : List.of("invoke", "end")) {
            for (int i = 0; i < texts.size(); i++) {
                String text = texts.get(i);
                String outcome = text.matches("(fail|info) .*") ? text.substring(0, 4) : "ok";
                String parts = text.replaceFirst("^(fail|info) ", "").replaceAll("(r|append) (\\w)", ":$1 :$2");
                events.append("{:process %d, :type :%s, :f :txn, :value [[%s]]}%n"
                        .formatted(i, type.equals("end") ? outcome : type, parts.replace(", ", "] [")));
            }
        }
        return HistoryReader.parse(events.toString(), "h", Optional.empty());
    }

    private static HistoryReport check(History history, Consistency consistency) {
        return new Checker(Optional.empty(), consistency, SearchLimits.standard(), false, Optional.empty())
                .check(history);
    }

    private static List<String> story(HistoryReport report) {
        return report.objects().get(0).finding().orElseThrow().story();
    }

    @Test
    void aCycleIsExplainedStepByStep() {
        String circle = "append x 1, r z [1]; append y 1, r x [1]; append z 1, r y [1]";
        assertEquals(
                List.of(
                        "T2 saw what T1 appended to :x",
                        "T3 saw what T2 appended to :y",
                        "T1 saw what T3 appended to :z"),
                story(check(overlapping(circle), Consistency.SERIALIZABLE)).subList(4, 7));
        String shorter = circle + "; append v 1, r w [1]; append w 1, r v [1]";
        assertEquals(
                List.of("T2 saw what T1 appended to :v", "T1 saw what T2 appended to :w"),
                story(check(overlapping(shorter), Consistency.SERIALIZABLE)).subList(3, 5));
    }

    @Test
    void anAcknowledgedAppendIsLost() {
        History.Builder history = new History.Builder("h");
        List<Object> append = List.of(List.of("append", "x", 1));
        history.invoke(0, "txn", append).ok(0, append);
        history.invoke(1, "txn", List.of(List.of("r", "x", Datum.nil()))).ok(1, List.of(List.of("r", "x", List.of())));
        assertEquals(
                Verdict.YES, check(history.build(), Consistency.SERIALIZABLE).verdict());
        assertEquals(
                List.of(
                        "G-single (read skew), in real time",
                        "T1 is process 1: r \"x\" [] (lines 3-4)",
                        "T2 is process 0: append \"x\" 1 (lines 1-2)",
                        "T1 did not see what T2 appended to \"x\"",
                        "T2 had ended before T1 began",
                        "no other transaction saw it either: an acknowledged write was lost"),
                story(check(history.build(), Consistency.LINEARIZABLE)));
    }

    @Test
    void anAppendThatOthersSawIsNotLost() {
        History.Builder history = new History.Builder("h");
        List<Object> append = List.of(List.of("append", "x", 1));
        List<Object> read = List.of(List.of("r", "x", Datum.nil()));
        history.invoke(0, "txn", append).ok(0, append);
        history.invoke(1, "txn", read).invoke(2, "txn", read);
        history.ok(1, List.of(List.of("r", "x", List.of(1)))).ok(2, List.of(List.of("r", "x", List.of())));
        List<String> story = story(check(history.build(), Consistency.LINEARIZABLE));
        assertEquals("T2 had ended before T1 began", story.get(story.size() - 1));
    }

    @Test
    void aTransactionIsDescribedByWhatIsKnownOfIt() {
        String skew = "info append x 1, append y 1, r z nil; r x [1], r y nil, r v [1 2 3 4 5], r w [1 2 3 4 5 6]";
        String others = "; append v 1, append v 2, append v 3, append v 4, append v 5"
                + "; append w 1, append w 2, append w 3, append w 4, append w 5, append w 6";
        assertEquals(
                List.of(
                        "T1 is process 1: r :x [1], r :y nil, r :v [1 2 3 4 5], r :w [… 2 3 4 5 6] (lines 2-6)",
                        "T2 is process 0: append :x 1, append :y 1, r :z (lines 1-5)"),
                story(check(overlapping(skew + others), Consistency.SERIALIZABLE))
                        .subList(1, 3));
    }

    /** Cycles would follow from these reads, but they mean nothing. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "append x 1; append x 2; r x [1 2 1]",
                "append x 1; append x 2, append y 1; r x [1 2]; r x [2], r y [1]"
            })
    void noCycleIsReportedIfTheElementsHaveNoOrder(String transactions) {
        List<String> story = story(check(overlapping(transactions), Consistency.SERIALIZABLE));
        assertTrue(story.stream().noneMatch(line -> line.startsWith("also found")), story::toString);
    }

    @Test
    void aSmallPartHasOnlyTheListsOfTheAnomaly() {
        HistoryReport report = check(
                overlapping("append x 1, append y 1, append v 1; r x nil, r y [1], r w nil; append z 1"),
                Consistency.LINEARIZABLE);
        assertEquals(
                results(overlapping("append x 1, append y 1; r x nil, r y [1]")),
                results(Checker.smallest(report, report.objects().get(0))));
    }

    private static List<Datum> results(History history) {
        return history.operations().stream().map(RecordedOperation::result).toList();
    }

    @Test
    void whatCannotBeCheckedIsRefused() {
        History twice = overlapping("append x 1; append x 1");
        assertTrue(assertThrows(InvalidHistoryException.class, () -> check(twice, Consistency.SERIALIZABLE))
                .getMessage()
                .startsWith("h:2: expected a new element"));
        History.Builder register = new History.Builder("h");
        register.invoke(0, "write", 1).ok(0, 1);
        assertTrue(assertThrows(
                        InvalidHistoryException.class, () -> check(register.build(), Consistency.SNAPSHOT_ISOLATION))
                .getMessage()
                .endsWith("can be checked to be consistent with snapshot isolation"));
    }

    /** The transactions read from a store that is sometimes behind. */
    private static History random(long seed, int transactions, int clients) {
        Random random = new Random(seed);
        History.Builder history = new History.Builder("seed " + seed);
        List<Map<String, List<Integer>>> versions = new ArrayList<>(List.of(Map.of()));
        Map<Integer, List<List<Object>>> open = new HashMap<>();
        int[] processes = new int[clients];
        int elements = 0;
        for (int calls = 0; calls < transactions || !open.isEmpty(); ) {
            int client = random.nextInt(clients);
            int process = client + clients * processes[client];
            List<List<Object>> call = open.remove(client);
            if (call == null && calls < transactions) {
                calls++;
                call = new ArrayList<>();
                for (int i = random.nextInt(3); i >= 0; i--) {
                    String list = random.nextBoolean() ? "x" : "y";
                    call.add(
                            random.nextBoolean()
                                    ? List.of("r", list, Datum.nil())
                                    : List.of("append", list, ++elements));
                }
                open.put(client, call);
                history.invoke(process, "txn", call);
            } else if (call != null) {
                int outcome = random.nextInt(8);
                int behind = random.nextInt(4) == 0 ? 1 + random.nextInt(2) : 0;
                Map<String, List<Integer>> own = new HashMap<>(versions.get(Math.max(0, versions.size() - 1 - behind)));
                Map<String, List<Integer>> next = new HashMap<>(versions.get(versions.size() - 1));
                List<Object> result = new ArrayList<>();
                for (List<Object> part : call) {
                    String list = (String) part.get(1);
                    if (part.get(0).equals("append")) {
                        own.merge(list, List.of((Integer) part.get(2)), TransactionsTest::joined);
                        next.merge(list, List.of((Integer) part.get(2)), TransactionsTest::joined);
                        result.add(part);
                    } else {
                        result.add(List.of("r", list, own.getOrDefault(list, List.of())));
                    }
                }
                if (outcome > 1 || random.nextBoolean()) {
                    versions.add(next);
                }
                if (outcome == 0) {
                    history.info(process);
                    processes[client]++;
                } else if (outcome == 1 && versions.get(versions.size() - 1) != next) {
                    history.fail(process);
                } else {
                    history.ok(process, result);
                }
            }
        }
        return history.build();
    }

    private static List<Integer> joined(List<Integer> one, List<Integer> other) {
        List<Integer> all = new ArrayList<>(one);
        all.addAll(other);
        return all;
    }

    @Test
    void theVerdictMatchesBruteForce() {
        int[] wrong = new int[2];
        int seeds = 1000;
        for (int seed = 0; seed < seeds; seed++) {
            History history = random(seed, 6, 3);
            List<RecordedOperation> operations = history.operations().stream()
                    .filter(operation -> operation.outcome() != Outcome.FAIL)
                    .toList();
            wrong[0] += compare(history, Consistency.LINEARIZABLE, operations);
            wrong[1] += compare(
                    history,
                    Consistency.SERIALIZABLE,
                    operations.stream().map(TransactionsTest::atAnyTime).toList());
        }
        assertTrue(wrong[0] > seeds / 10 && wrong[0] < seeds / 2, wrong[0] + " are not linearizable");
        assertTrue(wrong[1] > seeds / 20 && wrong[1] < wrong[0], wrong[1] + " are not serializable");
    }

    private static int compare(History history, Consistency consistency, List<RecordedOperation> operations) {
        boolean isRight = operations.isEmpty() || BruteForce.isLinearizable(MODEL, operations);
        HistoryReport report = check(history, consistency);
        assertEquals(isRight ? Verdict.YES : Verdict.NO, report.verdict(), () -> consistency + " " + history);
        ObjectReport object = report.objects().get(0);
        assertEquals(operations.size(), object.operations().size());
        assertTrue(
                !isRight
                        || object.order()
                                .containsAll(history.operations().stream()
                                        .filter(operation -> operation.outcome() == Outcome.OK)
                                        .toList()),
                () -> object.order() + " of " + history);
        Map<Datum, Datum> state = Map.of();
        for (RecordedOperation operation : object.order()) {
            state = MODEL.effect(operation).apply(state).orElseThrow();
        }
        if (!isRight && consistency == Consistency.LINEARIZABLE) {
            History part = Checker.smallest(report, object);
            assertEquals(Verdict.NO, check(part, consistency).verdict(), () -> part + " of " + history);
        }
        return isRight ? 0 : 1;
    }

    private static RecordedOperation atAnyTime(RecordedOperation operation) {
        return new RecordedOperation(
                operation.process(),
                operation.function(),
                operation.key(),
                operation.argument(),
                operation.outcome(),
                operation.result(),
                OptionalLong.empty(),
                0,
                operation.outcome() == Outcome.OK ? 1 : RecordedOperation.NEVER,
                operation.invokedLine(),
                operation.returnedLine());
    }
}
