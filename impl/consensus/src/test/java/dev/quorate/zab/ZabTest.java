package dev.quorate.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.zab.Message.Ack;
import dev.quorate.zab.Message.AckEpoch;
import dev.quorate.zab.Message.AckLeader;
import dev.quorate.zab.Message.CEpoch;
import dev.quorate.zab.Message.Commit;
import dev.quorate.zab.Message.CommitLeader;
import dev.quorate.zab.Message.NewEpoch;
import dev.quorate.zab.Message.NewLeader;
import dev.quorate.zab.Message.Propose;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The steps of the algorithms in "Zab: High-performance broadcast for primary-backup systems", in the paper's order. */
class ZabTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    private final Zab zab = new Zab(Set.of(N1, N2, N3));
    private final Map<NodeId, Node> servers = new HashMap<>();
    private List<Message> sent = List.of();

    ZabTest() {
        List.of(N1, N2, N3).forEach(n -> servers.put(n, zab.initial(n)));
    }

    @Test
    void aClusterHasTwoServersAtLeast() {
        assertThrows(IllegalArgumentException.class, () -> new Zab(Set.of(N1)));
    }

    // Phase 1: discovery.

    @Test
    void aFollowerTellsItsLeaderWhichEpochItHasAccepted() {
        servers.put(N2, onDisk(4, 3));
        happens(new Event.Elect(N2, N1));
        assertEquals(List.of(new CEpoch(N2, N1, 4)), sent, "f.1.1: CEPOCH(f.p)");
    }

    @Test
    void theLeaderProposesALaterEpochThanAQuorumHasAccepted() {
        servers.put(N1, onDisk(2, 2));
        happens(new Event.Elect(N1, N1));
        arrives(new CEpoch(N2, N1, 6));
        assertEquals(List.of(new NewEpoch(N1, N2, 7)), sent, "l.1.1: NEWEPOCH(e')");
        assertEquals(7, servers.get(N1).acceptedEpoch(), "the leader accepts its own epoch");
    }

    @Test
    void aFollowerAcceptsALaterEpochAndTellsItsHistory() {
        servers.put(N2, onDisk(1, 1, txn(1, 1)));
        happens(new Event.Elect(N2, N1));
        arrives(new NewEpoch(N1, N2, 2));
        assertEquals(List.of(new AckEpoch(N2, N1, 1, List.of(txn(1, 1)))), sent, "f.1.2: ACK-E(f.a, h_f)");
        assertEquals(2, servers.get(N2).acceptedEpoch(), "f.p");
        assertEquals(1, servers.get(N2).currentEpoch(), "f.a");
    }

    @Test
    void aFollowerAcceptsAnEpochOnlyOnce() {
        servers.put(N2, onDisk(2, 1));
        happens(new Event.Elect(N2, N1));
        arrives(new NewEpoch(N1, N2, 2));
        assertEquals(List.of(), sent, "f.1.2 needs f.p < e'");
    }

    @Test
    void theLeaderTakesOverTheHistoryOfTheLatestEpoch() {
        servers.put(N1, onDisk(3, 1, txn(1, 1), txn(1, 2)));
        discovers(3, List.of(txn(3, 1)));
        assertEquals(List.of(txn(3, 1)), servers.get(N1).history(), "l.1.2: the later epoch, not the longer history");
        assertEquals(List.of(new NewLeader(N1, N2, 4, List.of(txn(3, 1)))), sent, "l.2.1: NEWLEADER(e', I)");
    }

    @Test
    void theLatestEpochWinsEvenIfNothingHappenedInIt() {
        servers.put(N1, onDisk(2, 1, txn(1, 1)));
        discovers(2, List.of());
        assertEquals(List.of(), servers.get(N1).history());
    }

    @Test
    void ofTwoHistoriesOfOneEpochTheLeaderTakesTheLonger() {
        servers.put(N1, onDisk(1, 1, txn(1, 1)));
        discovers(1, List.of(txn(1, 1), txn(1, 2)));
        assertEquals(List.of(txn(1, 1), txn(1, 2)), servers.get(N1).history(), "l.1.2: the last zxid decides");
    }

    // Phase 2: synchronization.

    @Test
    void aFollowerReplacesItsHistoryByTheInitialOne() {
        servers.put(N2, onDisk(1, 1, txn(1, 1), txn(1, 2)));
        happens(new Event.Elect(N2, N1));
        arrives(new NewEpoch(N1, N2, 2));
        arrives(new NewLeader(N1, N2, 2, List.of(txn(1, 1))));
        assertEquals(List.of(txn(1, 1)), servers.get(N2).history(), "f.2.1: h_f = I");
        assertEquals(2, servers.get(N2).currentEpoch(), "f.2.1: f.a = e'");
        assertEquals(List.of(new AckLeader(N2, N1, new Zxid(1, 1))), sent, "f.2.1: ACK-LD");
    }

    @Test
    void aFollowerThatHasAcceptedALaterEpochLooksForAnotherLeader() {
        servers.put(N2, onDisk(5, 1, txn(1, 1)));
        happens(new Event.Elect(N2, N1));
        arrives(new NewEpoch(N1, N2, 3));
        arrives(new NewLeader(N1, N2, 3, List.of()));
        assertEquals(onDisk(5, 1, txn(1, 1)), servers.get(N2), "f.2.1: a new iteration");
    }

    @Test
    void allDeliverTheInitialHistoryWhenAQuorumHasIt() {
        servers.put(N1, onDisk(1, 1, txn(1, 1)));
        leads();
        assertEquals(1, servers.get(N1).lastCommitted(), "l.2.2: delivered");
        assertEquals(List.of(new CommitLeader(N1, N2, new Zxid(1, 1))), sent, "l.2.2: COMMIT-LD");
    }

    // Phase 3: broadcast.

    @Test
    void aLeaderTakesNoRequestsBeforePhase3() {
        discovers(0, List.of());
        happens(new Event.ClientRequest(N1, new Command("c")));
        assertEquals(List.of(), sent, "no proposal");
    }

    @Test
    void thePrimaryProposesInTheOrderOfZxids() {
        leads();
        happens(new Event.ClientRequest(N1, new Command("c")));
        assertEquals(List.of(new Propose(N1, N2, txn(1, 1))), sent, "l.3.1: the first of the epoch");
        happens(new Event.ClientRequest(N1, new Command("c")));
        assertEquals(List.of(new Propose(N1, N2, txn(1, 2))), sent, "l.3.1: the next");
    }

    @Test
    void thePrimaryCommitsWhatAQuorumHas() {
        leads();
        happens(new Event.ClientRequest(N1, new Command("c")));
        assertEquals(0, servers.get(N1).lastCommitted(), "not yet");
        arrives(new Ack(N2, N1, new Zxid(1, 1)));
        assertEquals(1, servers.get(N1).lastCommitted(), "l.3.2: delivered");
        assertEquals(List.of(new Commit(N1, N2, new Zxid(1, 1))), sent, "l.3.2: COMMIT");
    }

    @Test
    void aFollowerAcknowledgesAProposalAndDeliversItLater() {
        happens(new Event.Elect(N2, N1));
        arrives(new NewEpoch(N1, N2, 1));
        arrives(new NewLeader(N1, N2, 1, List.of()));
        arrives(new CommitLeader(N1, N2, Zxid.NONE));
        arrives(new Propose(N1, N2, txn(1, 1)));
        assertEquals(List.of(new Ack(N2, N1, new Zxid(1, 1))), sent, "f.3.2: ACK");
        assertEquals(0, servers.get(N2).lastCommitted(), "not delivered yet");
        arrives(new Commit(N1, N2, new Zxid(1, 1)));
        assertEquals(1, servers.get(N2).lastCommitted(), "f.3.3: delivered");
    }

    @Test
    void aLateFollowerGetsTheWholeHistoryAndAllLaterProposals() {
        leads();
        happens(new Event.ClientRequest(N1, new Command("c")));
        arrives(new CEpoch(N3, N1, 0));
        assertEquals(List.of(new NewEpoch(N1, N3, 1), new NewLeader(N1, N3, 1, List.of(txn(1, 1)))), sent, "l.3.3");
        happens(new Event.ClientRequest(N1, new Command("c")));
        assertEquals(
                List.of(new Propose(N1, N2, txn(1, 2)), new Propose(N1, N3, txn(1, 2))),
                sent,
                "before n3 has acknowledged the history");
        arrives(new AckLeader(N3, N1, new Zxid(1, 1)));
        assertEquals(new CommitLeader(N1, N3, new Zxid(1, 1)), sent.get(1), "l.3.4, but only what a quorum has");
    }

    @Test
    void aRestartKeepsTheEpochsAndTheHistory() {
        servers.put(N1, onDisk(1, 1, txn(1, 1)));
        leads();
        happens(new Event.Restart(N1));
        assertEquals(onDisk(2, 2, txn(1, 1)), servers.get(N1));
    }

    /** n1 hears of n2, which has this history, and takes over the latest. */
    private void discovers(int currentEpoch, List<Transaction> history) {
        happens(new Event.Elect(N1, N1));
        arrives(new CEpoch(N2, N1, currentEpoch));
        arrives(new AckEpoch(N2, N1, currentEpoch, history));
    }

    /** n1 is the primary, and n2 follows it. */
    private void leads() {
        discovers(0, List.of());
        arrives(new AckLeader(N2, N1, new Zxid(1, 1)));
    }

    private void arrives(Message message) {
        happens(new Event.Receive(message.to(), message));
    }

    private void happens(Event event) {
        Step<Node, Message> step = zab.step(servers.get(event.node()), event);
        servers.put(event.node(), step.state());
        sent = List.copyOf(step.messages());
    }

    private static Node onDisk(int acceptedEpoch, int currentEpoch, Transaction... history) {
        return new Node(
                acceptedEpoch,
                currentEpoch,
                List.of(history),
                0,
                Phase.ELECTION,
                Optional.empty(),
                Map.of(),
                Map.of(),
                Map.of());
    }

    private static Transaction txn(int epoch, int counter) {
        return new Transaction(new Zxid(epoch, counter), new Command("c"));
    }
}
