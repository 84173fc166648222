package dev.quorate.suite.replication;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.replication.gossip.Event;
import dev.quorate.replication.gossip.Gossip;
import dev.quorate.replication.gossip.Message;
import dev.quorate.replication.gossip.Node;
import dev.quorate.replication.gossip.Version;
import dev.quorate.replication.gossip.Versioning;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** {@link Gossip} and {@code specs/replication/Gossip.tla}, where the last writer wins. */
public class GossipBinding extends Binding<Node, Event, Message> {
    private final boolean hasVectors;

    public GossipBinding() {
        this("gossip", Versioning.LAST_WRITER_WINS);
    }

    GossipBinding(String spec, Versioning versioning) {
        super(
                spec,
                Node.class,
                Event.class,
                Message.class,
                constants -> new Gossip(constants.role("ReplicaSet"), versioning));
        hasVectors = versioning == Versioning.VERSION_VECTOR;
    }

    /** If the constants do not say how nodes exchange their copies, they push and pull at once. */
    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        Set<Exchange> exchanges = constants.has("Exchanges")
                ? new TreeSet<>(constants.elements("Exchanges", Exchange.class))
                : Set.of(Exchange.PUSH_PULL);
        Simulation<Node, Event, GossipGhost> both = simulated(() -> new GossipTiming(constants.nodes(), exchanges))
                .serving(new ClientService.Register<>(Event.Read::new, GossipBinding::answer, false))
                .ghost(
                        GossipGhost.INITIAL,
                        (ghost, node, before, event, after) -> ghost.after(before.versions(), after.versions()))
                .step(
                        "CopiesGrow",
                        (before, event, after) -> before.versions().stream()
                                .allMatch(v -> after.versions().contains(v)
                                        || after.versions().stream().anyMatch(v::isOlderThan)))
                .invariant(
                        "UniqueStamps",
                        m -> GossipGhost.written(m)
                                .allMatch(w -> m.ghostBefore().pasts().keySet().stream()
                                        .noneMatch(v -> v.stamp().equals(w.stamp()))))
                .invariant(
                        "ClockCondition",
                        m -> GossipGhost.written(m)
                                .allMatch(w -> m.ghost().past(w).stream().allMatch(v -> v.isOlderThan(w))))
                .counting(
                        "siblings reconciled",
                        (before, event, after) -> event instanceof Event.Write
                                && before.versions().size() > 1)
                .counting(
                        "siblings met",
                        (before, event, after) -> !(event instanceof Event.Write)
                                && after.versions().size() > before.versions().size()
                                && !before.versions().isEmpty())
                .counting(
                        "copies brought up to date",
                        (before, event, after) -> !(event instanceof Event.Write) && !after.equals(before))
                // The spec's Equal.
                .until(states -> states.stream().allMatch(states.get(0)::equals));
        return hasVectors
                ? both.step(
                                "NoFalseSiblings",
                                (before, event, after) -> after.versions().stream()
                                        .noneMatch(
                                                v -> after.versions().stream().anyMatch(v::isOlderThan)))
                        .invariant(
                                "StrongClockCondition",
                                m -> GossipGhost.written(m)
                                        .allMatch(w -> m.ghost().hasSeenAllOlder(w)))
                        .invariant(
                                "NoWriteLost",
                                m -> GossipGhost.lost(m).findAny().isEmpty())
                : both.step(
                                "NoFalseSiblings",
                                (before, event, after) -> after.versions().size() <= 1)
                        .invariant(
                                "OnlyConcurrentLost", m -> GossipGhost.lost(m).allMatch(m.ghost()::hasConcurrent));
    }

    /** Nodes answer at once. If there are siblings, a client reads the first by name. */
    private static Optional<ClientService.Answer> answer(Node before, Event event, Node after) {
        if (event instanceof Event.Write) {
            return Optional.of(new ClientService.Answer(Optional.empty()));
        }
        return event instanceof Event.Read
                ? Optional.of(new ClientService.Answer(
                        after.versions().stream().map(Version::value).min(Comparator.comparing(Command::name))))
                : Optional.empty();
    }
}
