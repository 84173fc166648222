package dev.quorate.paxos.basic;

import static dev.quorate.core.Sets.plus;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.Learner;
import dev.quorate.paxos.Vote;
import dev.quorate.paxos.basic.Message.Accept;
import dev.quorate.paxos.basic.Message.Accepted;
import dev.quorate.paxos.basic.Message.Prepare;
import dev.quorate.paxos.basic.Message.Promise;
import dev.quorate.paxos.basic.Message.Refusal;
import dev.quorate.paxos.basic.Node.Acceptor;
import dev.quorate.paxos.basic.Node.Proposer;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Basic Paxos: nodes agree on one value, although nodes may crash and messages may be lost.
 *
 * <p>Read it beside {@code specs/paxos/BasicPaxos.tla}: actions and helpers have the same names as in the spec, in the
 * same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Source: L. Lamport, "Paxos Made Simple" (2001); § refers to its sections. The spec's header lists the differences
 * from the paper.
 */
public final class BasicPaxos implements Protocol<Node, Event, Message> {
    private final Set<NodeId> proposers;
    private final Set<NodeId> acceptors;
    private final Set<NodeId> learners;
    private final Ballots ballots;

    /** A cluster of nodes with these roles. A node may have several roles. Proposers also learn the chosen value. */
    public BasicPaxos(Set<NodeId> proposers, Set<NodeId> acceptors, Set<NodeId> learners) {
        if (acceptors.isEmpty()) {
            throw new IllegalArgumentException("there is no acceptor");
        }
        this.proposers = Set.copyOf(proposers);
        this.acceptors = Set.copyOf(acceptors);
        this.learners = Set.copyOf(learners);
        ballots = new Ballots(proposers);
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(Proposer.INITIAL, Acceptor.INITIAL, Learner.INITIAL);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.ClientRequest request -> clientRequest(n, s, request.value());
            case Event.StartBallot _ -> startBallot(n, s);
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(members, acceptors);
    }

    /** The proposer that owns a ballot. */
    private NodeId owner(int ballot) {
        return ballots.owner(ballot);
    }

    /** The next ballot of proposer p above b. */
    private int nextOwn(NodeId p, int b) {
        return ballots.next(p, b);
    }

    /**
     * The state after a restart. On disk are the proposer's ballot, so that it is not used again, and the acceptor
     * (§2.5).
     *
     * <p>Suppose that a2 promises ballot 2, restarts, and forgets this. It can then vote in ballot 1, although its
     * promise reported no vote. Ballot 1 chooses one value, and ballot 2 another. See
     * {@code quorate show basic-paxos/forget-promise}.
     */
    private static Node durable(Node s) {
        return new Node(
                new Proposer(s.proposer().ballot(), Optional.empty(), false, Set.of()), s.acceptor(), Learner.INITIAL);
    }

    /**
     * The value to propose: that of the latest vote in the promises or, if there is none, the client's (§2.2).
     *
     * <p>Suppose that a1 and a2 have voted for x, so x is chosen. A proposer that hears from a2 and a3 sees one vote
     * for x, and cannot tell whether a1 has voted. It must assume so, or a second value would be chosen. See
     * {@code quorate show basic-paxos/own-value}.
     */
    private static Command pick(Set<Vote> promises, Optional<Command> request) {
        return promises.stream()
                .max(Comparator.comparingInt(Vote::ballot))
                .flatMap(Vote::value)
                .or(() -> request)
                .orElseThrow();
    }

    /** An acceptor after its vote for v in ballot b. It will not vote in a lower ballot. */
    private static Acceptor vote(int b, Command v) {
        return new Acceptor(b, b, Optional.of(v));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client asks proposer n to propose v. */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command v) {
        Proposer proposer = s.proposer();
        if (!proposers.contains(n)
                || proposer.request().isPresent()
                || s.learner().learned().isPresent()) {
            return Step.to(s);
        }
        return Step.to(s.withProposer(
                new Proposer(proposer.ballot(), Optional.of(v), proposer.preparing(), proposer.promises())));
    }

    /** Proposer n starts a new ballot of its own, above all that it knows of (phase 1a, §2.2). */
    private Step<Node, Message> startBallot(NodeId n, Node s) {
        if (!proposers.contains(n)
                || s.proposer().request().isEmpty()
                || s.learner().learned().isPresent()) {
            return Step.to(s);
        }
        int b = nextOwn(n, s.proposer().ballot());
        return Step.sending(
                s.withProposer(new Proposer(b, s.proposer().request(), true, Set.of())), new Prepare(n, acceptors, b));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** An acceptor promises not to vote in lower ballots, and reports its latest vote (phase 1b, §2.2). */
    private static Step<Node, Message> handlePrepare(NodeId n, Node s, Prepare m) {
        Acceptor acceptor = s.acceptor();
        if (m.ballot() < acceptor.promised()) {
            return Step.sending(s, new Refusal(n, Set.of(m.from()), acceptor.promised()));
        }
        return Step.sending(
                s.withAcceptor(new Acceptor(m.ballot(), acceptor.ballot(), acceptor.value())),
                new Promise(n, Set.of(m.from()), m.ballot(), acceptor.ballot(), acceptor.value()));
    }

    /** Once a quorum has promised its ballot, a proposer asks for votes (phase 2a, §2.2). */
    private Step<Node, Message> handlePromise(NodeId n, Node s, Promise m) {
        Proposer proposer = s.proposer();
        if (m.ballot() != proposer.ballot() || !proposer.preparing()) {
            return Step.to(s);
        }
        Set<Vote> promises =
                Learner.latest(proposer.promises(), new Vote(m.from(), m.acceptedBallot(), m.acceptedValue()));
        if (!isQuorum(promises.stream().map(Vote::acceptor).collect(Collectors.toSet()))) {
            return Step.to(s.withProposer(new Proposer(proposer.ballot(), proposer.request(), true, promises)));
        }
        return Step.sending(
                s.withProposer(new Proposer(proposer.ballot(), proposer.request(), false, Set.of())),
                new Accept(n, acceptors, m.ballot(), pick(promises, proposer.request())));
    }

    /** An acceptor votes unless it has promised a higher ballot, and informs proposer and learners (phase 2b, §2.2). */
    private Step<Node, Message> handleAccept(NodeId n, Node s, Accept m) {
        if (m.ballot() < s.acceptor().promised()) {
            return Step.sending(s, new Refusal(n, Set.of(m.from()), s.acceptor().promised()));
        }
        Set<NodeId> listeners = plus(learners, owner(m.ballot()));
        return Step.sending(
                s.withAcceptor(vote(m.ballot(), m.value())), new Accepted(n, listeners, m.ballot(), m.value()));
    }

    /** A learner or proposer counts a vote. It learns the value once a quorum has voted for it in one ballot (§2.3). */
    private Step<Node, Message> handleAccepted(Node s, Accepted m) {
        return Step.to(s.withLearner(s.learner().learn(Vote.of(m.from(), m.ballot(), m.value()), this::isQuorum)));
    }

    /** A proposer learns of a higher ballot and abandons its own (§2.2). */
    private static Step<Node, Message> handleRefusal(Node s, Refusal m) {
        return m.ballot() > s.proposer().ballot()
                ? Step.to(s.withProposer(new Proposer(m.ballot(), s.proposer().request(), false, Set.of())))
                : Step.to(s);
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Prepare prepare -> handlePrepare(n, s, prepare);
            case Promise promise -> handlePromise(n, s, promise);
            case Accept accept -> handleAccept(n, s, accept);
            case Accepted accepted -> handleAccepted(s, accepted);
            case Refusal refusal -> handleRefusal(s, refusal);
        };
    }
}
