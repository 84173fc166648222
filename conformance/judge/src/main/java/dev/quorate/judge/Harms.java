package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Compares what state machines apply and what clients are told. That needs no knowledge of the protocol. */
final class Harms {
    private final Set<String> proposed = new HashSet<>();
    private final Set<String> refused = new HashSet<>();

    /** A scenario may propose a command again. A refusal then holds for only one of the attempts. */
    private final Set<String> repeated = new HashSet<>();

    private final List<Fact.Succeeded> succeeded = new ArrayList<>();

    /** The command at each index. If replicas diverge, the latest leader counts. */
    private final NavigableMap<Long, String> applied = new TreeMap<>();

    /** For each node, the index of the last command in its state machine. */
    private final long[] position = new long[Traits.MAX_NODES + 1];

    /** The highest position that each node has had. A restart does not undo a loss. */
    private final long[] passed = new long[Traits.MAX_NODES + 1];

    /** The highest index that a read has shown to its client. */
    private long lastRead;

    void proposed(String command) {
        if (!proposed.add(command)) {
            repeated.add(command);
        }
    }

    private void checkProposed(String command) {
        if (!proposed.contains(command)) {
            throw new IllegalArgumentException("nobody has proposed this command");
        }
    }

    void restores(int node, long index) {
        position[node] = index;
        passed[node] = Math.max(passed[node], index);
    }

    /** @param leads whether it is the latest leader */
    Optional<Breach> applies(int node, Fact.Applied fact, boolean leads) {
        checkProposed(fact.command());
        Optional<Breach> harm = divergence(node, fact);
        if (leads && position[node] < fact.index()) {
            applied.subMap(position[node], false, fact.index(), true).clear();
        }
        if (leads || harm.isEmpty()) {
            applied.putIfAbsent(fact.index(), fact.command());
        }
        restores(node, fact.index());
        return harm.or(() -> falseRefusal(fact.command()));
    }

    /** A success that the latest leader has passed without applying it. If only another node lacks it, the cluster still has it. */
    Optional<Breach> loss(int leader, Supplier<List<Entry>> itsLog) {
        return succeeded.stream()
                .filter(told ->
                        told.index() <= passed[leader] && !told.command().equals(applied.get(told.index())))
                .filter(told -> told.index() <= position[leader]
                        || itsLog.get().stream()
                                .skip(told.index() - 1)
                                .limit(1)
                                .noneMatch(entry -> entry.command().equals(told.command())))
                .map(told -> applied.containsValue(told.command())
                                || itsLog.get().stream()
                                        .skip(position[leader])
                                        .anyMatch(entry -> entry.command().equals(told.command()))
                        ? CommonRule.SUCCESS_AFTER_COMMIT.broken(
                                "%s has succeeded at index %d, but is at another one", told.command(), told.index())
                        : CommonRule.DURABILITY.broken(
                                "%s is lost: it has succeeded at index %d, where the leader n%d has applied %s",
                                told.command(), told.index(), leader, applied.getOrDefault(told.index(), "no command")))
                .min(Comparator.comparing(breach -> breach.rule() != CommonRule.DURABILITY));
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
        } else if (before == null && index < newest()) {
            return diverge("n%d %s, which others have passed without it", node, fact);
        }
        return Optional.empty();
    }

    private static Optional<Breach> diverge(String pattern, Object... values) {
        return Optional.of(CommonRule.AGREEMENT.broken("replicas diverge: " + pattern, values));
    }

    void succeeds(Fact.Succeeded fact) {
        checkProposed(fact.command());
        succeeded.add(fact);
    }

    Optional<Breach> refuses(String command) {
        checkProposed(command);
        refused.add(command);
        return falseRefusal(command);
    }

    private Optional<Breach> falseRefusal(String command) {
        return refused.contains(command) && !repeated.contains(command) && applied.containsValue(command)
                ? Optional.of(CommonRule.FINAL_REFUSALS.broken(
                        "%s is applied, although its client is told that it was refused", command))
                : Optional.empty();
    }

    /** The index up to which a read that begins now must see the commands.
     *
     * @param knowsReplies whether the judge hears what clients are told. If not, they may know of any applied command */
    long visible(boolean knowsReplies) {
        return succeeded.stream()
                .mapToLong(Fact.Succeeded::index)
                .reduce(knowsReplies ? lastRead : newest(), Math::max);
    }

    /** @param visible what {@link #visible} was when the read began */
    Optional<Breach> answers(int node, Fact.Answered answer, long visible) {
        lastRead = Math.max(lastRead, answer.index());
        if (answer.index() >= visible) {
            return Optional.empty();
        }
        String missed =
                applied.containsKey(visible) ? applied.get(visible) + " was applied" : "a command had succeeded";
        return Optional.of(CommonRule.FRESH_READS.broken(
                "r%d is stale: %s at index %d before it began, but n%d reads the state at index %d",
                answer.read(), missed, visible, node, answer.index()));
    }

    long newest() {
        return applied.isEmpty() ? 0 : applied.lastKey();
    }

    NavigableMap<Long, String> applied() {
        return applied;
    }

    List<Fact.Succeeded> succeeded() {
        return succeeded;
    }

    long position(int node) {
        return position[node];
    }
}
