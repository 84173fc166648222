package dev.quorate.paxos.multi;

import static dev.quorate.paxos.multi.MultiPaxos.NO_OP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.paxos.multi.Message.Accept;
import dev.quorate.paxos.multi.Message.Accepted;
import dev.quorate.paxos.multi.Message.Commit;
import dev.quorate.paxos.multi.Message.Prepare;
import dev.quorate.paxos.multi.Message.Promise;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Statements from "Paxos Made Simple", mostly from section 3, as far as one node can show them. */
class MultiPaxosTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Set<NodeId> OTHERS = Set.of(N2, N3);
    private static final Command A = new Command("a");
    private static final Command B = new Command("b");
    private static final Command C = new Command("c");
    private static final MultiPaxos PAXOS = new MultiPaxos(Set.of(N1, N2, N3));

    private static Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return PAXOS.step(s, new Event.Receive(n, m));
    }

    private static Node candidate() {
        return PAXOS.step(PAXOS.initial(N1), new Event.Timeout(N1)).state();
    }

    private static Promise promise(Map<Integer, Proposal> accepted) {
        return new Promise(N2, Set.of(N1), 1, accepted);
    }

    /** n1 after it has become leader in ballot 1 and has proposed these commands. */
    private static Node leader(Command... commands) {
        Node s = receive(N1, candidate(), promise(Map.of())).state();
        for (Command command : commands) {
            s = PAXOS.step(s, new Event.ClientRequest(N1, command)).state();
        }
        return s;
    }

    private static Step<Node, Message> accepted(Node s, int slot) {
        return receive(N1, s, new Accepted(N2, Set.of(N1), 1, slot));
    }

    @Test
    void aNewLeaderExecutesPhase1ForAllInstancesWithOneMessage() {
        assertEquals(
                Set.of(new Prepare(N1, OTHERS, 1)),
                PAXOS.step(PAXOS.initial(N1), new Event.Timeout(N1)).messages());
    }

    @Test
    void anAcceptorAnswersWithWhatItHasAcceptedInAnyInstance() {
        Node s = receive(N2, PAXOS.initial(N2), new Accept(N1, OTHERS, 1, 5, A)).state();
        assertEquals(
                Set.of(new Promise(N2, Set.of(N3), 3, Map.of(5, new Proposal(1, A)))),
                receive(N2, s, new Prepare(N3, Set.of(N1, N2), 3)).messages());
    }

    @Test
    void theLeaderProposesWhatPromisesReportAndFillsTheGapsWithNoOps() {
        Node s = receive(N1, candidate(), new Commit(N3, Set.of(N1), 1, List.of(C)))
                .state();
        Step<Node, Message> step =
                receive(N1, s, promise(Map.of(1, new Proposal(0, C), 2, new Proposal(0, A), 4, new Proposal(0, B))));
        assertEquals(
                Set.of(
                        new Accept(N1, OTHERS, 1, 2, A),
                        new Accept(N1, OTHERS, 1, 3, NO_OP),
                        new Accept(N1, OTHERS, 1, 4, B)),
                step.messages(),
                "it knows what is chosen in slot 1");
        assertEquals(
                Set.of(new Accept(N1, OTHERS, 1, 5, C)),
                PAXOS.step(step.state(), new Event.ClientRequest(N1, C)).messages(),
                "the next command gets the next slot");
    }

    @Test
    void ofTwoReportedProposalsTheLeaderTakesThatOfTheHigherBallot() {
        Node s = receive(N1, PAXOS.initial(N1), new Accept(N2, Set.of(N1, N3), 2, 1, A))
                .state();
        s = PAXOS.step(s, new Event.Timeout(N1)).state();
        assertEquals(4, s.ballot(), "the first ballot of n1 above 2");
        Promise higher = new Promise(N2, Set.of(N1), 4, Map.of(1, new Proposal(3, B)));
        assertEquals(
                Set.of(new Accept(N1, OTHERS, 4, 1, B)), receive(N1, s, higher).messages());
    }

    @Test
    void theLeaderProposesACommandBeforeItLearnsThatThePreviousOneIsChosen() {
        assertEquals(
                Set.of(new Accept(N1, OTHERS, 1, 2, B)),
                PAXOS.step(leader(A), new Event.ClientRequest(N1, B)).messages());
    }

    @Test
    void aCommandWaitsUntilAllEarlierOnesAreChosen() {
        Step<Node, Message> second = accepted(leader(A, B), 2);
        assertEquals(List.of(), second.state().log(), "slot 1 is still open");
        assertEquals(Set.of(), second.messages());
        Step<Node, Message> first = accepted(second.state(), 1);
        assertEquals(List.of(A, B), first.state().log());
        assertEquals(Set.of(new Commit(N1, OTHERS, 1, List.of(A, B))), first.messages());
    }

    @Test
    void anOldCommitTakesNothingFromTheLog() {
        Node s = receive(N2, PAXOS.initial(N2), new Commit(N1, OTHERS, 1, List.of(A, B)))
                .state();
        assertEquals(Step.to(s), receive(N2, s, new Commit(N1, OTHERS, 1, List.of(A))));
    }

    @Test
    void anAcceptorThatHasPromisedAHigherBallotIgnoresALowerOne() {
        Node s = receive(N2, PAXOS.initial(N2), new Prepare(N3, Set.of(N1, N2), 3))
                .state();
        assertEquals(Step.to(s), receive(N2, s, new Accept(N1, OTHERS, 1, 1, A)));
        assertEquals(Step.to(s), receive(N2, s, new Prepare(N1, OTHERS, 1)));
    }

    @Test
    void aLeaderThatHearsOfAHigherBallotLeadsNoMore() {
        Node s = receive(N1, leader(A), new Prepare(N2, Set.of(N1, N3), 2)).state();
        assertEquals(Role.FOLLOWER, s.role());
        assertEquals(Step.to(s), PAXOS.step(s, new Event.ClientRequest(N1, B)));
        assertEquals(Step.to(s), accepted(s, 1), "its proposal does not count any more");
    }

    @Test
    void afterARestartANodeRemembersItsPromiseAndWhatItHasAccepted() {
        Node s = accepted(leader(A), 1).state();
        Node restarted = PAXOS.step(s, new Event.Restart(N1)).state();
        assertEquals(new Node(1, s.accepted(), Role.FOLLOWER, Map.of(), Map.of(), List.of()), restarted);
    }

    @Test
    void aClusterHasAtLeastTwoNodes() {
        assertThrows(IllegalArgumentException.class, () -> new MultiPaxos(Set.of(N1)));
        assertThrows(
                IllegalArgumentException.class, () -> new Event.Receive(N1, new Prepare(N1, OTHERS, 1)), "not for n1");
    }
}
