package dev.quorate.judge;

import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Compares what state machines apply and what clients are told. That needs no knowledge of the protocol. */
final class Harms {
    private final Set<String> proposed = new HashSet<>();
    private final Set<String> refused = new HashSet<>();

    // For each index, the first command that was applied there, and the first that has succeeded.
    private final NavigableMap<Long, String> applied = new TreeMap<>();
    private final NavigableMap<Long, String> succeeded = new TreeMap<>();

    /** For each node, the index of the last command in its state machine. */
    private final long[] position = new long[Traits.MAX_NODES + 1];

    void proposed(String command) {
        proposed.add(command);
    }

    private void checkProposed(String command) {
        if (!proposed.contains(command)) {
            throw new IllegalArgumentException("nobody has proposed this command");
        }
    }

    void restores(int node, long index) {
        position[node] = index;
    }

    /** @param leads whether it is the latest leader. If only another node lacks a command, the cluster still has it */
    Optional<Breach> applies(int node, Fact.Applied fact, boolean leads) {
        checkProposed(fact.command());
        Optional<Breach> harm = loss(node, fact).filter(any -> leads).or(() -> divergence(node, fact));
        applied.putIfAbsent(fact.index(), fact.command());
        position[node] = fact.index();
        return harm.or(() -> falseRefusal(fact.command()));
    }

    private Optional<Breach> loss(int node, Fact.Applied fact) {
        return Optional.ofNullable(succeeded.higherEntry(position[node]))
                .filter(next ->
                        next.getKey() <= fact.index() && !next.getValue().equals(fact.command()))
                .map(next -> CommonRule.DURABILITY.broken(
                        "%s is lost: it has succeeded at index %d, but the leader n%d lacks it, and %s",
                        next.getValue(), next.getKey(), node, fact));
    }

    private Optional<Breach> divergence(int node, Fact.Applied fact) {
        long index = fact.index();
        String before = applied.get(index);
        Map.Entry<Long, String> next = applied.higherEntry(position[node]);
        if (before != null && !before.equals(fact.command())) {
            return diverge("%s was applied at index %d, where n%d applies %s", before, index, node, fact.command());
        } else if (index <= position[node]) {
            return diverge("n%d %s, although its state has come to index %d", node, fact, position[node]);
        } else if (next != null && next.getKey() < index) {
            return diverge(
                    "%s was applied at index %d, but n%d skips it and %s", next.getValue(), next.getKey(), node, fact);
        } else if (before == null && index < last(applied)) {
            return diverge("n%d %s, which others have passed without it", node, fact);
        }
        return Optional.empty();
    }

    private static Optional<Breach> diverge(String pattern, Object... values) {
        return Optional.of(CommonRule.AGREEMENT.broken("replicas diverge: " + pattern, values));
    }

    Optional<Breach> succeeds(int node, Fact.Succeeded fact) {
        checkProposed(fact.command());
        succeeded.putIfAbsent(fact.index(), fact.command());
        return fact.index() <= last(applied) && !applied.containsValue(fact.command())
                ? Optional.of(CommonRule.DURABILITY.broken(
                        "%s is lost: n%d %s, but %s was applied there",
                        fact.command(), node, fact, applied.getOrDefault(fact.index(), "no command")))
                : Optional.empty();
    }

    Optional<Breach> refuses(String command) {
        checkProposed(command);
        refused.add(command);
        return falseRefusal(command);
    }

    private Optional<Breach> falseRefusal(String command) {
        return refused.contains(command) && applied.containsValue(command)
                ? Optional.of(CommonRule.FINAL_REFUSALS.broken(
                        "%s is applied, although its client is told that it was refused", command))
                : Optional.empty();
    }

    /** The index up to which a read that begins now must see the commands. */
    long visible() {
        return Math.max(last(applied), last(succeeded));
    }

    /** @param visible what {@link #visible} was when the read began */
    Optional<Breach> answers(int node, Fact.Answered answer, long visible) {
        if (answer.index() >= visible) {
            return Optional.empty();
        }
        String missed = applied.containsKey(visible)
                ? applied.get(visible) + " was applied"
                : succeeded.get(visible) + " had succeeded";
        return Optional.of(CommonRule.FRESH_READS.broken(
                "r%d is stale: %s at index %d before it began, but n%d reads the state at index %d",
                answer.read(), missed, visible, node, answer.index()));
    }

    static long last(NavigableMap<Long, String> commands) {
        return commands.isEmpty() ? 0 : commands.lastKey();
    }

    NavigableMap<Long, String> applied() {
        return applied;
    }

    NavigableMap<Long, String> succeeded() {
        return succeeded;
    }

    long position(int node) {
        return position[node];
    }
}
