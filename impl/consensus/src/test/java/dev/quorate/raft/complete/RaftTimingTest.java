package dev.quorate.raft.complete;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Message.PreVoteReply;
import dev.quorate.raft.complete.Message.RequestVote;
import dev.quorate.raft.complete.Message.RequestVoteReply;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Wrong timers break no safety property, and a cluster still recovers when its faults end. So only these tests notice. */
class RaftTimingTest implements Timing.Timers {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final RaftComplete RAFT = new RaftComplete(Set.of(N1, N2, N3), 2, 3);

    private final RaftTiming timing = new RaftTiming(2, false);
    private final Set<Integer> running = new HashSet<>();
    private Node state = RAFT.initial(N1);

    /** Otherwise a candidate with an old log could keep a better one from ever standing (the paper's figure 2). */
    @Test
    void onlyAVoteThatIsGrantedRestartsTheElectionTimer() {
        receive(new RequestVote(N2, N1, 1, 0, 0, false));
        assertTrue(isPlanned(new Event.Timeout(N1)));
        running.clear();
        receive(new RequestVote(N3, N1, 1, 0, 0, false));
        assertFalse(isPlanned(new Event.Timeout(N1)));
    }

    /** Otherwise its clients would wait for a leader that was cut off (thesis, section 6.2). */
    @Test
    void aLeaderChecksItsQuorumUntilItHasLostIt() {
        step(new Event.Timeout(N1));
        receive(new PreVoteReply(N2, N1, 0, true));
        receive(new RequestVoteReply(N2, N1, 1, true));
        receive(new AppendEntriesReply(N2, N1, 1, true, 1, 0, 0));
        for (Role role : new Role[] {Role.LEADER, Role.FOLLOWER}) {
            assertTrue(isPlanned(new Event.CheckQuorum(N1)));
            running.clear();
            step(new Event.CheckQuorum(N1));
            assertEquals(role, state.role());
        }
    }

    /** Otherwise the refusals of a whole window would each cause another window. */
    @Test
    void aMemberThatRefusesGetsOneProbeForEachTermThatItNames() {
        step(new Event.Timeout(N1));
        receive(new PreVoteReply(N2, N1, 0, true));
        receive(new RequestVoteReply(N2, N1, 1, true));
        step(new Event.ClientRequest(N1, new Command("x")));
        step(new Event.ClientRequest(N1, new Command("y")));
        Event send = new Event.SendAppendEntries(N1, N2);
        step(send);
        for (int term : new int[] {1, 0}) {
            for (boolean isNews : new boolean[] {true, false}) {
                running.clear();
                receive(new AppendEntriesReply(N2, N1, 1, false, term, term, 0));
                assertEquals(isNews, isPlanned(send));
                if (isNews) {
                    step(send);
                }
                assertFalse(isPlanned(send));
            }
        }
        // The probe is lost. The refusal of a heartbeat repeats it.
        step(send);
        receive(new AppendEntriesReply(N2, N1, 1, false, 0, 0, 0));
        assertTrue(isPlanned(send));
    }

    /** A waiting read is asked again in each turn. Each turn would send heartbeats, and each reply cause another turn. */
    @Test
    void aReadCausesHeartbeatsOnlyAfterTheLeadersFirstCommit() {
        step(new Event.Timeout(N1));
        receive(new PreVoteReply(N2, N1, 0, true));
        receive(new RequestVoteReply(N2, N1, 1, true));
        Event send = new Event.SendAppendEntries(N1, N2);
        step(send);
        running.clear();
        step(new Event.ReadIndex(N1));
        assertFalse(isPlanned(send));
        receive(new AppendEntriesReply(N2, N1, 1, true, 1, 0, 0));
        running.clear();
        step(new Event.ReadIndex(N1));
        assertTrue(isPlanned(send));
    }

    private void receive(Message message) {
        step(new Event.Receive(N1, message));
    }

    private void step(Event event) {
        Node before = state;
        state = RAFT.step(before, event).state();
        timing.stepped(before, event, state, this);
    }

    private boolean isPlanned(Event event) {
        return running.stream().anyMatch(timer -> timing.due(N1, timer, state).contains(event));
    }

    @Override
    public void start(int timer, long min, long max) {
        running.add(timer);
    }

    @Override
    public void stop(int timer) {
        running.remove(timer);
    }
}
