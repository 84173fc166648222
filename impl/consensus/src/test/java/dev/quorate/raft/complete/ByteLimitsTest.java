package dev.quorate.raft.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ByteLimitsTest {
    @Test
    void heartbeatsToASilentFollowerAreEmptyAfterEightMegabytes() {
        NodeId leader = new NodeId("n1");
        NodeId learner = new NodeId("n2");
        RaftComplete raft = new RaftComplete(Set.of(leader), 32, 1024);
        Node s = raft.step(raft.initial(leader), new Event.Timeout(leader)).state();
        s = raft.step(s, new Event.ChangeMembership(leader, learner, Configuration.Membership.LEARNER))
                .state();
        Command half = new Command("x".repeat(1 << 19));
        for (int i = 0; i < 40; i++) {
            s = raft.step(s, new Event.ClientRequest(leader, half)).state();
        }
        List<Integer> batches = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            var step = raft.step(s, new Event.SendAppendEntries(leader, learner));
            step.messages()
                    .forEach(sent ->
                            batches.add(((Message.AppendEntries) sent).entries().size()));
            s = step.state();
        }
        // The first batch also has the change of the membership.
        assertEquals(List.of(3, 2, 2, 2, 2, 2, 2, 2, 0, 0), batches);
    }

    @Test
    void aNewVoterNeedsNoMoreBytesThanTheOldOnesHave() {
        NodeId leader = new NodeId("n1");
        NodeId voter = new NodeId("n2");
        RaftComplete raft = new RaftComplete(Set.of(leader), 32, 1024);
        Node s = raft.initial(leader);
        for (Event event : List.of(
                new Event.Timeout(leader),
                new Event.ChangeMembership(leader, voter, Configuration.Membership.VOTER),
                new Event.Receive(leader, new Message.AppendEntriesReply(voter, leader, 1, true, 2, 0, 0)),
                new Event.ClientRequest(leader, new Command("x".repeat(8 << 20))),
                new Event.ChangeMembership(leader, new NodeId("n3"), Configuration.Membership.VOTER))) {
            s = raft.step(s, event).state();
        }
        assertEquals(4, s.log().lastIndex());
    }

    @Test
    void anEmptyNodeBecomesNoVoterIfAShortLogStandsForManyBytes() {
        NodeId leader = new NodeId("n1");
        RaftComplete raft = new RaftComplete(Set.of(leader), 32, 1024);
        Node first = raft.step(raft.initial(leader), new Event.Timeout(leader)).state();
        Event add = new Event.ChangeMembership(leader, new NodeId("n2"), Configuration.Membership.VOTER);
        assertEquals(
                first.log().lastIndex() + 1, raft.step(first, add).state().log().lastIndex());

        for (Event growth : List.of(
                new Event.Compact(leader, 1), new Event.ClientRequest(leader, new Command("x".repeat(8 << 20))))) {
            Node grown = raft.step(first, growth).state();
            assertEquals(
                    grown.log().lastIndex(), raft.step(grown, add).state().log().lastIndex());
        }
    }
}
