package dev.quorate.bugs.protocols;

import static java.util.stream.Collectors.toSet;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.paxos.Learner;
import dev.quorate.paxos.Vote;
import dev.quorate.paxos.fast.FastPaxos;
import dev.quorate.paxos.fast.Message;
import dev.quorate.paxos.fast.Message.Accept;
import dev.quorate.paxos.fast.Message.Accepted;
import dev.quorate.paxos.fast.Message.Prepare;
import dev.quorate.paxos.fast.Message.Promise;
import dev.quorate.paxos.fast.Message.Refusal;
import dev.quorate.paxos.fast.Node;
import dev.quorate.paxos.fast.Node.Acceptor;
import dev.quorate.paxos.fast.Node.Coordinator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Bugs of Fast Paxos. */
@Planted(in = FastPaxos.class, spec = "fast-paxos", simulate = "4 chaos clients=8 think=50 crash-every=200")
public final class FastPaxosBugs {
    private FastPaxosBugs() {}

    @Bug(
            value = "Fast quorums are one acceptor too small.",
            method = "isFastQuorum",
            model = "fast-paxos/small-fast-quorum")
    public static boolean smallFastQuorum(Original<Boolean> isFastQuorum, Set<NodeId> members) {
        Set<NodeId> more = new HashSet<>(members);
        more.add(new NodeId("nobody"));
        return isFastQuorum.call(more);
    }

    @Bug(
            value = "After a collision, a coordinator picks a value that was not chosen.",
            method = "pick",
            model = "fast-paxos/any-voted-value")
    public static Optional<Command> anyVotedValue(Set<Vote> promises, Optional<Command> free) {
        int latest = promises.stream().mapToInt(Vote::ballot).max().orElse(0);
        return promises.stream()
                .filter(vote -> vote.ballot() == latest)
                .flatMap(vote -> vote.value().stream())
                .findFirst()
                .or(() -> free);
    }

    @Bug(
            value = "A coordinator proposes a value that nobody has sent.",
            method = "handlePromise",
            model = "fast-paxos/invented-value")
    public static Step<Node, Message> inventedValue(Original<Step<Node, Message>> handle, NodeId n, Node s, Promise m) {
        Step<Node, Message> step = handle.call(n, s, m);
        return new Step<>(
                step.state(),
                step.messages().stream()
                        .map(sent -> sent instanceof Accept accept
                                ? new Accept(n, accept.to(), accept.ballot(), new Command("invented"))
                                : sent)
                        .collect(toSet()));
    }

    @Bug(value = "A permission to vote for any value also holds in later ballots.", method = "handlePrepare")
    public static Step<Node, Message> lastingPermission(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Prepare m) {
        Step<Node, Message> step = handle.call(n, s, m);
        Acceptor after = step.state().acceptor();
        return new Step<>(
                step.state()
                        .withAcceptor(after.withPromised(
                                after.promised(), s.acceptor().any())),
                step.messages());
    }

    @Bug(value = "An acceptor votes twice in a fast ballot.", method = "vote")
    public static Acceptor secondVote(int b, Command v) {
        return new Acceptor(b, b, Optional.of(v), true);
    }

    @Bug(
            value = "A restarted acceptor forgets what it has promised.",
            method = "durable",
            model = "fast-paxos/forget-promise")
    public static Node forgottenPromise(Original<Node> durable, Node s) {
        return durable.call(s)
                .withAcceptor(s.acceptor().withPromised(s.acceptor().ballot(), false));
    }

    @Bug(
            value = "A restarted acceptor forgets its vote.",
            method = "durable",
            model = "fast-paxos/forget-vote",
            seen = "efficient/epaxos#28 a replica forgets that it was part of a fast quorum")
    public static Node forgottenVote(Original<Node> durable, Node s) {
        return durable.call(s).withAcceptor(new Acceptor(s.acceptor().promised(), 0, Optional.empty(), false));
    }

    @Bug(value = "A restarted coordinator forgets its ballot.", method = "durable", model = "fast-paxos/forget-ballot")
    public static Node forgottenBallot(Original<Node> durable, Node s) {
        return durable.call(s).withCoordinator(Coordinator.idle(0));
    }

    @Bug(
            value = "A coordinator does not notice that acceptors have voted for different values.",
            method = "handleAccepted")
    public static Step<Node, Message> unnoticedCollision(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Accepted m) {
        return Step.to(s.withLearner(handle.call(n, s, m).state().learner()));
    }

    @Bug(
            value = "A learner forgets a value that it has learned.",
            method = "handleAccepted",
            model = "fast-paxos/fickle-learner")
    public static Step<Node, Message> fickleLearner(
            Original<Step<Node, Message>> handle, NodeId n, Node s, Accepted m) {
        return s.learner().learned().isPresent() ? Step.to(s.withLearner(Learner.INITIAL)) : handle.call(n, s, m);
    }

    @Bug(value = "A late refusal takes a coordinator back to an earlier ballot.", method = "handleRefusal")
    public static Step<Node, Message> staleRefusal(Node s, Refusal m) {
        return Step.to(s.withCoordinator(Coordinator.idle(m.ballot())));
    }

    @Bug(value = "After a collision, nobody starts a classic ballot.", method = "startClassic")
    public static Step<Node, Message> noClassicBallot(NodeId n, Node s) {
        return Step.to(s);
    }
}
