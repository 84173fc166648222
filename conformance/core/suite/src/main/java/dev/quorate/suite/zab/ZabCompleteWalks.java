package dev.quorate.suite.zab;

import static dev.quorate.harness.binding.WalkRules.alone;
import static dev.quorate.harness.binding.WalkRules.withNumber;
import static dev.quorate.harness.binding.WalkRules.withPeer;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import java.util.List;
import java.util.Optional;

/** The choices of a free walk through {@code ZabComplete.tla}. */
final class ZabCompleteWalks {
    private ZabCompleteWalks() {}

    static WalkRules<Node, Event, Message> rules() {
        return new WalkRules<Node, Event, Message>()
                .drawing(
                        "Observer",
                        (nodes, random) -> WalkRules.set(
                                nodes.subList(0, random.nextInt(4) == 0 ? random.nextInt(nodes.size()) : 0)))
                .drawing("MaxBatch", 1, 2, 3, 10)
                .drawing("Window", 1, 5, 12, 1000)
                .drawing("Large", (nodes, random) -> WalkRules.someCommands(random))
                .always(3, alone(node -> new Event.Elect(node, node)))
                .sometimes(0.5, withPeer(Event.Elect::new))
                .always(0.2, alone(Event.Timeout::new))
                // These three only make some of the events above more likely. Otherwise few leaders would find a
                // quorum.
                .always(15, ZabCompleteWalks::joinsALeader)
                .always(
                        1,
                        (node, cluster) -> cluster.state(node).leader().equals(Optional.of(node))
                                ? List.of()
                                : List.of(new Event.Timeout(node)))
                .always(2, (node, cluster) -> isStranded(node, cluster) ? List.of(new Event.Timeout(node)) : List.of())
                .sometimes(3, alone(Event.ReadIndex::new))
                .sometimes(
                        1, withNumber(s -> s.history().snapshot().lastIndex(), Node::lastCommitted, Event.Compact::new))
                .sometimes(0.2, alone(Event.Restart::new))
                .sometimes(
                        0.2,
                        withNumber(s -> s.lastCommitted() - 1, s -> s.history().length() - 1, Event.LoseTail::new))
                .sometimes(0.15, (node, cluster) -> canSpare(node, cluster) ? replacements(node, cluster) : List.of())
                // A cluster that has lost too many disks must stay safe, but it never delivers again.
                .sometimes(0.005, ZabCompleteWalks::replacements);
    }

    private static List<Event> joinsALeader(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        return cluster.world().nodes().stream()
                .filter(p -> cluster.state(p).leader().equals(Optional.of(p)))
                .<Event>map(p -> new Event.Elect(node, p))
                .toList();
    }

    /** Whether a server waits for a leader or for followers to which it has no connection. */
    private static boolean isStranded(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        return ((FifoNetwork<NodeId, Message>) cluster.transit().network())
                .open().keySet().stream()
                        .noneMatch(channel -> channel.touches(node)
                                && cluster.state(channel.to()).leader().equals(Optional.of(channel.to())));
    }

    private static boolean canSpare(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        return 2 * cluster.others(node).stream().filter(s -> !s.replaced()).count()
                > cluster.states().size();
    }

    /** The epochs that the spec's Next allows. */
    private static List<Event> replacements(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        return cluster.states().stream()
                .map(Node::acceptedEpoch)
                .filter(epoch -> cluster.others(node).stream().allMatch(s -> s.acceptedEpoch() <= epoch))
                .<Event>map(epoch -> new Event.Replace(node, epoch))
                .toList();
    }
}
