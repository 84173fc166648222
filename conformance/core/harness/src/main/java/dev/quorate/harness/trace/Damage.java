package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.ClientService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says what a violation has lost: an entry that was committed, or a value that was learned. */
public final class Damage {
    /** An entry, and the first node that knew it to be committed. */
    private record Commit(String entry, Value node) {}

    /**
     * The log of a node. A single decision is a log of one entry.
     *
     * @param compacted the number of entries that a snapshot has replaced
     * @param entries the entries after those
     * @param committed the last index that the node knows to be committed
     * @param isWhole whether the entries include those that are not committed
     */
    private record Log(long compacted, List<String> entries, long committed, boolean isWhole) {
        long last() {
            return compacted + entries.size();
        }

        String at(long index) {
            return index > compacted && index <= last() ? entries.get((int) (index - compacted - 1)) : "nothing";
        }
    }

    private final TypedTrace<?, ?> trace;
    private final SortedMap<Long, Commit> commits = new TreeMap<>();

    private Damage(TypedTrace<?, ?> trace) {
        this.trace = trace;
    }

    /** Describes the loss in a step that violates a property. Empty if the violation is of another kind. */
    public static Optional<String> in(Trace trace, int step) {
        try {
            return TypedTrace.of(trace).flatMap(typed -> new Damage(typed).in(step));
        } catch (RuntimeException notAStateOfTheCode) {
            // The violation is reported all the same, only without this explanation.
            return Optional.empty();
        }
    }

    /** What the violation at the end of a trace has lost, if anything. A witness, named Never…, shows no harm. */
    public static Optional<String> of(Trace trace) {
        return trace.header()
                .violates()
                .filter(property -> trace.loop().isEmpty() && !property.startsWith("Never"))
                .flatMap(property -> in(trace, trace.states().size() - 1));
    }

    private Optional<String> in(int step) {
        for (int i = 1; i <= step; i++) {
            for (Value node : trace.actor(i).stream().toList()) {
                Log log = log(i, node);
                for (long index = log.compacted + 1; index <= Math.min(log.committed, log.last()); index++) {
                    commits.putIfAbsent(index, new Commit(log.at(index), node));
                }
            }
        }
        // The step may also commit an entry that another leader lacks.
        return Stream.concat(
                        trace.actor(step).stream(),
                        trace.nodes(step).keySet().stream().sorted(Comparator.comparing(Value::toString)))
                .flatMap(node -> lostAt(step, node).stream())
                .findFirst();
    }

    /** A follower may lag behind, or hold an old entry. That matters only if it commits it, or gives up the right one. */
    private Optional<String> lostAt(int step, Value node) {
        Log before = log(step - 1, node);
        Log after = log(step, node);
        List<Long> indexes =
                new ArrayList<>(commits.tailMap(after.compacted + 1).keySet());
        // A client's command matters more than a no-op before it.
        indexes.sort(Comparator.comparing(index -> commits.get(index).entry.startsWith("NoOp")));
        for (long index : indexes) {
            Commit commit = commits.get(index);
            boolean mustHold =
                    after.isWhole && (before.at(index).equals(commit.entry) || trace.takesRequests(step, node));
            if ((index <= after.committed || mustHold) && !after.at(index).equals(commit.entry)) {
                String first = Words.text(commit.node);
                String now = ". Now " + Words.text(node);
                return Optional.of(
                        trace.service() instanceof ClientService.Decision
                                ? first + " learned " + commit.entry + now + " learns " + after.at(index) + "."
                                : first + " committed " + commit.entry + " at index " + index + now + " has "
                                        + after.at(index) + " there.");
            }
        }
        return Optional.empty();
    }

    /** Finds the log by the names that our specs give to its parts. */
    private Log log(int i, Value node) {
        Value state = trace.nodes(i).get(node);
        if (!(field(state, "commitIndex", "lastCommitted", "acked").orElse(state) instanceof Value.Int committed)) {
            List<String> applied = trace.applied(i, node);
            return new Log(0, applied, applied.size(), false);
        }
        Value log = field(state, "log", "history").orElseThrow();
        long compacted = field(log, "snapshot")
                .or(() -> field(state, "snapshot"))
                .flatMap(snapshot -> field(snapshot, "lastIndex"))
                .map(index -> ((Value.Int) index).value())
                .orElse(0L);
        Value.Seq entries = (Value.Seq) field(log, "entries", "transactions").orElse(log);
        return new Log(
                compacted, entries.elements().stream().map(Damage::described).toList(), committed.value(), true);
    }

    /** Two entries may have the same command, so it stands with its term or epoch. Paxos may change an entry's ballot. */
    private static String described(Value entry) {
        Optional<String> term = field(entry, "term").map(number -> " of term " + number);
        Optional<String> epoch =
                field(entry, "zxid").flatMap(zxid -> field(zxid, "epoch")).map(number -> " of epoch " + number);
        return Words.text(field(entry, "command", "type").orElse(entry))
                + term.or(() -> epoch).orElse("");
    }

    /** The first of these fields that a record has. */
    private static Optional<Value> field(Value record, String... names) {
        Map<String, Value> fields = Words.fields(record);
        return Stream.of(names).filter(fields::containsKey).findFirst().map(fields::get);
    }
}
