package dev.quorate.suite.raft;

import static dev.quorate.harness.binding.WalkRules.alone;
import static dev.quorate.harness.binding.WalkRules.withNumber;
import static dev.quorate.harness.binding.WalkRules.withPeer;

import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Node;

/** The choices of a free walk through {@code RaftComplete.tla}. */
final class RaftCompleteWalks {
    private RaftCompleteWalks() {}

    static WalkRules<Node, Event, Message> rules() {
        return new WalkRules<Node, Event, Message>()
                .drawing(
                        "InitialVoters",
                        (nodes, random) -> WalkRules.set(
                                random.nextBoolean() ? nodes : nodes.subList(0, 1 + random.nextInt(nodes.size()))))
                .drawing("MaxBatch", 1, 2, 3, 8)
                .drawing("Window", 1, 2, 8, 64)
                .drawing("Leases", (nodes, random) -> Value.of(random.nextBoolean()))
                .drawing("Large", (nodes, random) -> WalkRules.someCommands(random))
                .assuming(RaftLeases.CLOCKS_AGREE)
                .always(3, alone(Event.Timeout::new))
                .always(25, withPeer(Event.SendAppendEntries::new))
                .always(0.5, alone(Event.LeaseExpires::new))
                .always(2, alone(Event.AbortTransfer::new))
                .sometimes(0.5, alone(Event.CheckQuorum::new))
                .sometimes(1.5, withPeer(Event.TransferLeadership::new))
                .sometimes(3, alone(Event.ReadIndex::new))
                .sometimes(1, withNumber(s -> s.log().snapshot().lastIndex(), Node::commitIndex, Event.Compact::new))
                .always(4, changes(Configuration.Membership.VOTER))
                .sometimes(1, changes(Configuration.Membership.LEARNER))
                .sometimes(1, changes(Configuration.Membership.REMOVED))
                .sometimes(0.4, alone(Event.Restart::new))
                .sometimes(
                        0.4, withNumber(s -> s.commitIndex() - 1, s -> s.log().lastIndex() - 1, Event.LoseTail::new));
    }

    private static WalkRules.Events<Node, Event, Message> changes(Configuration.Membership as) {
        return (node, cluster) -> cluster.world().nodes().stream()
                .<Event>map(member -> new Event.ChangeMembership(node, member, as))
                .toList();
    }
}
