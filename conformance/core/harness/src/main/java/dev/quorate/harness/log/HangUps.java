package dev.quorate.harness.log;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the causal order that vector clocks miss when a node closes its connections.
 *
 * <p>In a spec with FIFO channels, closing a connection loses the messages in transit. A real process does not know
 * which messages these are. After the close, it may still receive a message that was sent earlier, and its own earlier
 * messages may still arrive. To match the spec, a merged log must contain the steps in this order: a message that is
 * received was sent after the receiver's last close, and is received before the sender's next one.
 *
 * <p>No such order exists if the receiver has heard from a third node, in between, of a step after the close. The logs
 * are then refused, although the protocol is right: the spec has no half-closed connections.
 */
final class HangUps {
    /** For specs without connections. */
    static final HangUps NONE = new HangUps(Set.of(), Optional.empty());

    /** The types of events in which a node starts again. */
    private final Set<String> restarts;

    /** The value of a field that shows that a node has no connections. */
    private final Optional<Field> alone;

    /** The nodes without connections, after the part of the log that was read so far. */
    private final Set<NodeId> unconnected = new HashSet<>();

    /** The events in which each node closed its connections. */
    private final Map<NodeId, Set<Long>> closes = new HashMap<>();

    /** The last of these events, in the part of the log that was read so far. */
    private final Map<NodeId, Long> closed = new HashMap<>();

    /** For each sender and receiver, the messages that were received, in order. */
    private final Map<NodeId, Map<NodeId, List<Receipt>>> receipts = new HashMap<>();

    /** For each event of a sender, the closes of its receivers that must come before it. */
    private final Map<NodeId, Map<Long, Map<NodeId, Long>>> closesBefore = new HashMap<>();

    /** A field of a record. */
    private record Field(String name, Value value) {
        static Field of(ChannelRules.Alone<?> alone) {
            Enum<?> value = alone.value();
            return new Field(
                    alone.name(),
                    Codec.ofText(value.getDeclaringClass(), alone.name()).encode(value));
        }
    }

    /**
     * The receipt of a message.
     *
     * @param known the number of the sender's events that the receiver knew about at that time
     * @param count the number of the receiver's own events at that time
     */
    private record Receipt(long known, long count) {}

    private HangUps(Set<String> restarts, Optional<Field> alone) {
        this.restarts = restarts;
        this.alone = alone;
    }

    /**
     * Reads the logs, if the spec has connections.
     *
     * @param typed whether to check the types of all values
     */
    static HangUps of(List<Path> logs, boolean typed) {
        String spec;
        try (LogReader first = LogReader.open(logs.get(0), false)) {
            spec = first.header().spec();
        }
        Optional<? extends ChannelRules<?, ?>> connections = Binding.of(spec).flatMap(Binding::connections);
        if (connections.isEmpty()) {
            return NONE;
        }
        HangUps all = new HangUps(
                connections.get().restarts(), connections.get().alone().map(Field::of));
        for (Path log : logs) {
            try (LogReader reader = LogReader.open(log, typed)) {
                for (Optional<LogLine> line = reader.next(); line.isPresent(); line = reader.next()) {
                    if (line.get() instanceof LogLine.Init init) {
                        init.states().forEach((node, state) -> all.disconnects(node, new StateChange.To(state)));
                    } else {
                        all.add((LogLine.Event) line.get());
                    }
                }
            }
        }
        return all;
    }

    private void add(LogLine.Event event) {
        long own = count(event);
        if (event.message().flatMap(message -> message.field("from")).orElse(null) instanceof Value.Str from) {
            received(new NodeId(from.value()), event, own);
        }
        if (disconnects(event.node(), event.change()) || restarts.contains(event.type())) {
            closes.computeIfAbsent(event.node(), n -> new HashSet<>()).add(own);
            closed.put(event.node(), own);
        }
    }

    /** Whether a node had connections before this change, and has none after it. */
    private boolean disconnects(NodeId node, StateChange change) {
        Optional<Value> changed = alone.flatMap(field -> changed(change, field.name()));
        if (changed.isEmpty()) {
            return false;
        } else if (changed.get().equals(alone.get().value())) {
            return unconnected.add(node);
        }
        unconnected.remove(node);
        return false;
    }

    private static Optional<Value> changed(StateChange change, String field) {
        if (change instanceof StateChange.To whole) {
            return whole.value().field(field);
        }
        return ((StateChange.Within) change).fields().get(field) instanceof StateChange.To to
                ? Optional.of(to.value())
                : Optional.empty();
    }

    /** A message may itself lead to a close. Then it is received before the close. */
    private void received(NodeId sender, LogLine.Event event, long own) {
        List<Receipt> earlier = receipts.computeIfAbsent(sender, n -> new HashMap<>())
                .computeIfAbsent(event.node(), n -> new ArrayList<>());
        long close = closed.getOrDefault(event.node(), 0L);
        long known = event.clock().getOrDefault(sender, 0L);
        // Only the first message after the close matters: the later ones were sent after it.
        if (close > 0 && (earlier.isEmpty() || earlier.getLast().count() <= close)) {
            closesBefore
                    .computeIfAbsent(sender, n -> new HashMap<>())
                    .computeIfAbsent(known, n -> new HashMap<>())
                    .put(event.node(), close);
        }
        earlier.add(new Receipt(known, own));
    }

    private static long count(LogLine.Event event) {
        return event.clock().getOrDefault(event.node(), 0L);
    }

    /** The number of events of other nodes that must come before this one, in addition to its vector clock. */
    Map<NodeId, Long> before(LogLine.Event event) {
        long own = count(event);
        Map<NodeId, Long> before =
                new HashMap<>(closesBefore.getOrDefault(event.node(), Map.of()).getOrDefault(own, Map.of()));
        if (!closes.getOrDefault(event.node(), Set.of()).contains(own)) {
            return before;
        }
        receipts.getOrDefault(event.node(), Map.of()).forEach((receiver, of) -> {
            int unknowing = unknowing(of, own);
            if (unknowing > 0) {
                before.merge(receiver, of.get(unknowing - 1).count(), Math::max);
            }
        });
        return before;
    }

    /**
     * How many receipts happened while the receiver knew fewer of the sender's events. These come first in the list.
     */
    private static int unknowing(List<Receipt> receipts, long own) {
        int least = 0;
        int most = receipts.size();
        while (least < most) {
            int middle = (least + most) >>> 1;
            if (receipts.get(middle).known() < own) {
                least = middle + 1;
            } else {
                most = middle;
            }
        }
        return least;
    }
}
