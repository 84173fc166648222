package dev.quorate.suite.paxos;

import static dev.quorate.harness.binding.WalkRules.alone;
import static dev.quorate.harness.binding.WalkRules.withNumber;
import static dev.quorate.harness.binding.WalkRules.withPeer;

import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.Message;
import dev.quorate.paxos.multi.complete.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The choices of a free walk through {@code MultiPaxosComplete.tla}. */
final class MultiPaxosCompleteWalks {
    private MultiPaxosCompleteWalks() {}

    static WalkRules<Node, Event, Message> rules() {
        return new WalkRules<Node, Event, Message>()
                .drawing("Window", 1, 2, 3, 8)
                .drawing("Large", (nodes, random) -> WalkRules.someCommands(random))
                .always(0.6, alone(Event.Timeout::new))
                .always(20, MultiPaxosCompleteWalks::accepts)
                .always(10, withPeer(Event.SendCommit::new))
                .sometimes(1, alone(Event.Suspect::new))
                .sometimes(0.3, withNumber(s -> 0, s -> s.reading().round(), Event.CheckQuorum::new))
                .sometimes(
                        2,
                        (node, cluster) -> chosen(
                                node, cluster.state(node), cluster.world().nodes()))
                .sometimes(3, alone(Event.ReadIndex::new))
                .sometimes(1, withNumber(s -> s.snapshot().lastIndex(), Node::commitIndex, Event.Compact::new))
                .crashing(0.3, alone(Event.Restart::new))
                .sometimes(0.3, withNumber(s -> s.commitIndex() - 1, s -> s.lastSlot() - 1, Event.LoseTail::new))
                .crashing(0.15, (node, cluster) -> canSpare(node, cluster) ? replacements(node, cluster) : List.of())
                // A cluster that has lost too many disks must stay safe, but it never commits again.
                .sometimes(0.005, MultiPaxosCompleteWalks::replacements);
    }

    private static List<Event> accepts(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        Node s = cluster.state(node);
        List<Event> events = new ArrayList<>();
        for (long slot = s.commitIndex() + 1; slot <= s.commitIndex() + s.acks().size(); slot++) {
            for (NodeId peer : Sets.difference(cluster.world().nodes(), s.acksOf(slot))) {
                events.add(new Event.SendAccept(node, peer, slot));
            }
        }
        return events;
    }

    private static List<Event> chosen(NodeId node, Node s, List<NodeId> peers) {
        return LongStream.rangeClosed(s.snapshot().lastIndex() + 1, s.commitIndex())
                .boxed()
                .<Event>flatMap(slot -> peers.stream().map(peer -> new Event.SendChosen(node, peer, slot)))
                .toList();
    }

    private static boolean canSpare(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        return 2 * cluster.others(node).stream().filter(s -> !s.recovering()).count()
                > cluster.states().size();
    }

    /** The two lowest ballots that the spec's KnowsBallots allows. */
    private static List<Event> replacements(NodeId node, Cluster<Node, Event, Message, ?> cluster) {
        LongStream promised = cluster.transit().letters().stream()
                .filter(letter -> letter.from().equals(node) && letter.message() instanceof Message.Promise)
                .mapToLong(letter -> letter.message().ballot());
        long known = LongStream.concat(promised, cluster.others(node).stream().mapToLong(Node::ballot))
                .max()
                .orElse(0);
        return List.of(new Event.Replace(node, known + 2), new Event.Replace(node, known + 1));
    }
}
