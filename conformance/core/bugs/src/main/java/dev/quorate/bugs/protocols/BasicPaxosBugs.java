package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.paxos.Learner;
import dev.quorate.paxos.Vote;
import dev.quorate.paxos.basic.BasicPaxos;
import dev.quorate.paxos.basic.Message;
import dev.quorate.paxos.basic.Message.Accept;
import dev.quorate.paxos.basic.Message.Accepted;
import dev.quorate.paxos.basic.Message.Promise;
import dev.quorate.paxos.basic.Node;
import dev.quorate.paxos.basic.Node.Acceptor;
import dev.quorate.paxos.basic.Node.Proposer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Bugs of Basic Paxos. */
@Planted(
        in = BasicPaxos.class,
        spec = "basic-paxos",
        simulate = "3 chaos stragglers=0.3 clients=6 think=10 crash-every=50")
public final class BasicPaxosBugs {
    private BasicPaxosBugs() {}

    @Bug(
            value = "A restarted acceptor forgets what it has promised.",
            method = "durable",
            model = "basic-paxos/forget-promise",
            seen = "imdea-software/swiftpaxos#3 on disk, the ballot of the vote overwrites the promised one")
    public static Node forgottenPromise(Node s) {
        Acceptor acceptor = new Acceptor(
                s.acceptor().ballot(), s.acceptor().ballot(), s.acceptor().value());
        return new Node(
                new Proposer(s.proposer().ballot(), Optional.empty(), false, Set.of()), acceptor, Learner.INITIAL);
    }

    @Bug(
            value = "A restarted proposer forgets its ballot, and uses it again for another value.",
            method = "durable",
            model = "basic-paxos/forget-ballot")
    public static Node forgottenBallot(Node s) {
        return new Node(Proposer.INITIAL, s.acceptor(), Learner.INITIAL);
    }

    @Bug(
            value = "A proposer insists on its own value, although others have voted for another one.",
            method = "pick",
            model = "basic-paxos/own-value")
    public static Command ownValue(Original<Command> pick, Set<Vote> promises, Optional<Command> request) {
        return request.orElseGet(() -> pick.call(promises, request));
    }

    @Bug(value = "Two proposers use the same ballot.", method = "nextOwn", model = "basic-paxos/shared-ballot")
    public static int sharedBallot(NodeId p, int b) {
        return b + 1;
    }

    @Bug(value = "Half of the acceptors are enough.", method = "isQuorum", model = "basic-paxos/half-quorum")
    public static boolean halfQuorum(Original<Boolean> isQuorum, Set<NodeId> members) {
        Set<NodeId> more = new HashSet<>(members);
        more.add(new NodeId("nobody"));
        return isQuorum.call(more);
    }

    @Bug(
            value = "An acceptor votes in a ballot without promising to ignore earlier ones.",
            method = "handleAccept",
            model = "basic-paxos/vote-without-promise")
    public static Step<Node, Message> voteWithoutPromise(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Accept m) {
        Step<Node, Message> step = handle.call(n, s, m);
        Acceptor after = step.state().acceptor();
        return new Step<>(
                step.state().withAcceptor(new Acceptor(s.acceptor().promised(), after.ballot(), after.value())),
                step.messages());
    }

    @Bug(
            value = "A proposer counts a late promise of an earlier ballot.",
            method = "handlePromise",
            seen = "luohaha/MyPaxos#18 two values are chosen")
    public static Step<Node, Message> stalePromise(Original<Step<Node, Message>> handle, NodeId n, Node s, Promise m) {
        int ballot = Math.max(m.ballot(), s.proposer().ballot());
        return handle.call(n, s, new Promise(m.from(), m.to(), ballot, m.acceptedBallot(), m.acceptedValue()));
    }

    @Bug(value = "A learner believes a single vote.", method = "handleAccepted")
    public static Step<Node, Message> oneVoteDecides(BasicPaxos paxos, Node s, Accepted m) {
        return Step.to(s.withLearner(s.learner().learn(Vote.of(m.from(), m.ballot(), m.value()), voters -> true)));
    }

    @Bug(value = "Learners ignore all votes.", method = "handleAccepted")
    public static Step<Node, Message> deafLearner(Node s, Accepted m) {
        return Step.to(s);
    }
}
