package dev.quorate.paxos.fast;

import static dev.quorate.core.Sets.difference;
import static dev.quorate.core.Sets.plus;
import static java.util.stream.Collectors.toSet;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.Learner;
import dev.quorate.paxos.Vote;
import dev.quorate.paxos.fast.Message.Accept;
import dev.quorate.paxos.fast.Message.Accepted;
import dev.quorate.paxos.fast.Message.Any;
import dev.quorate.paxos.fast.Message.Prepare;
import dev.quorate.paxos.fast.Message.Promise;
import dev.quorate.paxos.fast.Message.Refusal;
import dev.quorate.paxos.fast.Node.Acceptor;
import dev.quorate.paxos.fast.Node.Coordinator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Fast Paxos: consensus in which clients send their values directly to the acceptors, so that a value can be learned
 * after two message delays.
 *
 * <p>Read it beside {@code specs/paxos/FastPaxos.tla}: actions and helpers have the same names as in the spec, in the
 * same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Source: L. Lamport, "Fast Paxos" (Distributed Computing 19(2), 2006); § refers to its sections. The spec's header
 * lists the differences from the paper.
 */
public final class FastPaxos implements Protocol<Node, Event, Message> {
    private final Set<NodeId> coordinators;
    private final Set<NodeId> acceptors;
    private final Set<NodeId> learners;
    private final int classicQuorum;
    private final int fastQuorum;
    private final Ballots turns;

    /**
     * A cluster of nodes with these roles. A node may have several roles. Coordinators also learn the chosen value.
     *
     * @param classicQuorum the number of acceptors in a quorum of a classic ballot; any two such quorums must intersect
     * @param fastQuorum the number of acceptors in a quorum of a fast ballot; any two such quorums and any classic
     *     quorum must have an acceptor in common
     * @throws IllegalArgumentException if quorums of these sizes do not exist or need not intersect
     */
    public FastPaxos(
            Set<NodeId> coordinators, Set<NodeId> acceptors, Set<NodeId> learners, int classicQuorum, int fastQuorum) {
        int size = acceptors.size();
        if (classicQuorum < 1 || classicQuorum > size || fastQuorum < 1 || fastQuorum > size) {
            throw new IllegalArgumentException(
                    "quorums of " + classicQuorum + " and " + fastQuorum + " of " + size + " acceptors");
        } else if (2 * classicQuorum <= size) {
            throw new IllegalArgumentException(
                    "two classic quorums of " + classicQuorum + " of " + size + " acceptors need not share one");
        } else if (classicQuorum + 2 * fastQuorum <= 2 * size) {
            throw new IllegalArgumentException("a classic quorum of " + classicQuorum + " and two fast ones of "
                    + fastQuorum + " of " + size + " acceptors need not share one");
        }
        this.coordinators = Set.copyOf(coordinators);
        this.acceptors = Set.copyOf(acceptors);
        this.learners = Set.copyOf(learners);
        this.classicQuorum = classicQuorum;
        this.fastQuorum = fastQuorum;
        turns = new Ballots(coordinators);
    }

    /**
     * A cluster with the usual quorums: the smallest classic ones, and the smallest fast ones that these allow
     * (§3.4.1).
     */
    public static FastPaxos ofMajorities(Set<NodeId> coordinators, Set<NodeId> acceptors, Set<NodeId> learners) {
        int size = acceptors.size();
        return new FastPaxos(coordinators, acceptors, learners, size / 2 + 1, size - size / 4);
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(Optional.empty(), Coordinator.idle(0), Acceptor.INITIAL, Learner.INITIAL);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.ClientRequest request -> clientRequest(n, s, request.value());
            case Event.StartFast _ -> startFast(n, s);
            case Event.StartClassic _ -> startClassic(n, s);
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** Odd ballots are fast, even ballots are classic. */
    public static boolean isFast(int b) {
        return b % 2 == 1;
    }

    private boolean isClassicQuorum(Set<NodeId> members) {
        return members.size() >= classicQuorum;
    }

    private boolean isFastQuorum(Set<NodeId> members) {
        return members.size() >= fastQuorum;
    }

    /** Whether these acceptors are a quorum of ballot b. A value is chosen if all of them vote for it in b. */
    public boolean isQuorum(int b, Set<NodeId> members) {
        return isFast(b) ? isFastQuorum(members) : isClassicQuorum(members);
    }

    /** The coordinator that owns a ballot. The first one owns ballots 1 and 2, the second one 3 and 4, and so on. */
    private NodeId owner(int b) {
        return turns.owner((b + 1) / 2);
    }

    /** The next fast ballot of coordinator p above b. */
    private int nextFast(NodeId p, int b) {
        return 2 * turns.next(p, (b + 1) / 2) - 1;
    }

    /** The next classic ballot of coordinator p above b. */
    private int nextClassic(NodeId p, int b) {
        return 2 * turns.next(p, b / 2);
    }

    /** The acceptors that these votes come from. */
    private static Set<NodeId> voters(Set<Vote> votes) {
        return votes.stream().map(Vote::acceptor).collect(toSet());
    }

    /**
     * The state after a restart. On disk are the coordinator's ballot and the acceptor, but not the acceptor's
     * permission to vote for any value (§2.4).
     */
    private static Node durable(Node s) {
        return new Node(
                Optional.empty(),
                Coordinator.idle(s.coordinator().ballot()),
                s.acceptor().withPromised(s.acceptor().promised(), false),
                Learner.INITIAL);
    }

    /**
     * The value for a ballot that a classic quorum has promised. Only the latest votes reported in the promises matter.
     * If they are for one value, it is that value. If they are for several, it is the one that may have been chosen.
     * Otherwise it is {@code free} (§2.2.2, §3.1).
     */
    private Optional<Command> pick(Set<Vote> promises, Optional<Command> free) {
        int k = promises.stream().mapToInt(Vote::ballot).max().orElse(0);
        Set<Vote> latest = promises.stream().filter(vote -> vote.ballot() == k).collect(toSet());
        Set<Command> values =
                latest.stream().flatMap(vote -> vote.value().stream()).collect(toSet());
        if (values.size() > 1) {
            Set<NodeId> silent = difference(acceptors, voters(promises));
            values.removeIf(v -> {
                Set<NodeId> mayHave = new HashSet<>(silent);
                latest.stream()
                        .filter(vote -> vote.value().equals(Optional.of(v)))
                        .forEach(vote -> mayHave.add(vote.acceptor()));
                return !isQuorum(k, mayHave);
            });
        }
        return values.stream().findFirst().or(() -> free);
    }

    /** An acceptor after its vote for v in ballot b. It will not vote in a lower ballot. */
    private static Acceptor vote(int b, Command v) {
        return new Acceptor(b, b, Optional.of(v), false);
    }

    /** Node n, in state s, votes for v in ballot b and informs coordinator and learners. */
    private Step<Node, Message> stepVoting(NodeId n, Node s, int b, Command v) {
        Set<NodeId> listeners = plus(learners, owner(b));
        return Step.sending(s.withAcceptor(vote(b, v)), new Accepted(n, listeners, b, v));
    }

    /** Coordinator n starts ballot b. */
    private Step<Node, Message> stepStarting(NodeId n, Node s, int b) {
        return Step.sending(s.withCoordinator(Coordinator.preparing(b)), new Prepare(n, acceptors, b));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** A client sends a value to node n. An acceptor that may vote for any value votes for it (phase 2b, §3.1). */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command v) {
        if (s.request().isPresent() || s.learner().learned().isPresent()) {
            return Step.to(s);
        }
        Node t = s.withRequest(Optional.of(v));
        return s.acceptor().any() ? stepVoting(n, t, s.acceptor().promised(), v) : Step.to(t);
    }

    /** Coordinator n starts a new fast ballot of its own, above all that it knows of (phase 1a, §3.1). */
    private Step<Node, Message> startFast(NodeId n, Node s) {
        if (!coordinators.contains(n) || s.learner().learned().isPresent()) {
            return Step.to(s);
        }
        return stepStarting(n, s, nextFast(n, s.coordinator().ballot()));
    }

    /** Coordinator n starts a new classic ballot of its own, to propose its client's value (phase 1a, §2.2.1). */
    private Step<Node, Message> startClassic(NodeId n, Node s) {
        if (!coordinators.contains(n)
                || s.request().isEmpty()
                || s.learner().learned().isPresent()) {
            return Step.to(s);
        }
        return stepStarting(n, s, nextClassic(n, s.coordinator().ballot()));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    /** An acceptor promises not to vote in lower ballots, and reports its latest vote (phase 1b, §2.2.1). */
    private static Step<Node, Message> handlePrepare(NodeId n, Node s, Prepare m) {
        Acceptor acceptor = s.acceptor();
        if (m.ballot() < acceptor.promised()) {
            return Step.sending(s, new Refusal(n, Set.of(m.from()), acceptor.promised()));
        }
        boolean any = acceptor.any() && m.ballot() == acceptor.promised();
        return Step.sending(
                s.withAcceptor(acceptor.withPromised(m.ballot(), any)),
                new Promise(n, Set.of(m.from()), m.ballot(), acceptor.ballot(), acceptor.value()));
    }

    /**
     * Once a classic quorum has promised its ballot, a coordinator asks for votes. In a fast ballot, it allows votes
     * for any value, unless the promises determine one (phase 2a, §3.1).
     */
    private Step<Node, Message> handlePromise(NodeId n, Node s, Promise m) {
        Coordinator coordinator = s.coordinator();
        if (m.ballot() != coordinator.ballot() || !coordinator.preparing()) {
            return Step.to(s);
        }
        Set<Vote> promises =
                Learner.latest(coordinator.promises(), new Vote(m.from(), m.acceptedBallot(), m.acceptedValue()));
        if (!isClassicQuorum(voters(promises))) {
            return Step.to(s.withCoordinator(new Coordinator(coordinator.ballot(), true, promises)));
        }
        Optional<Command> v = pick(promises, isFast(m.ballot()) ? Optional.empty() : s.request());
        return Step.sending(
                s.withCoordinator(Coordinator.idle(coordinator.ballot())),
                v.<Message>map(value -> new Accept(n, acceptors, m.ballot(), value))
                        .orElseGet(() -> new Any(n, acceptors, m.ballot())));
    }

    /**
     * An acceptor votes unless it has promised a higher ballot, and informs coordinator and learners (phase 2b,
     * §2.2.1).
     */
    private Step<Node, Message> handleAccept(NodeId n, Node s, Accept m) {
        if (m.ballot() < s.acceptor().promised()) {
            return Step.sending(s, new Refusal(n, Set.of(m.from()), s.acceptor().promised()));
        }
        return stepVoting(n, s, m.ballot(), m.value());
    }

    /**
     * An acceptor receives permission to vote for any value. It votes for the value that a client has sent it, or waits
     * for one. If it has already voted in this ballot, it repeats that vote (phase 2b, §3.1).
     */
    private Step<Node, Message> handleAny(NodeId n, Node s, Any m) {
        Acceptor acceptor = s.acceptor();
        Optional<Command> v = acceptor.ballot() == m.ballot() ? acceptor.value() : s.request();
        if (m.ballot() < acceptor.promised()) {
            return Step.sending(s, new Refusal(n, Set.of(m.from()), acceptor.promised()));
        } else if (v.isEmpty()) {
            return Step.to(s.withAcceptor(acceptor.withPromised(m.ballot(), true)));
        }
        return stepVoting(n, s, m.ballot(), v.get());
    }

    /**
     * A learner or coordinator counts a vote. If acceptors have voted for different values in its fast ballot, a
     * coordinator waits for the votes of a classic quorum, and then asks for votes in the next classic ballot
     * (coordinated recovery, §3.2).
     */
    private Step<Node, Message> handleAccepted(NodeId n, Node s, Accepted m) {
        Learner learner =
                s.learner().learn(Vote.of(m.from(), m.ballot(), m.value()), members -> isQuorum(m.ballot(), members));
        Set<Vote> votes = learner.votes().stream()
                .filter(vote -> vote.ballot() == m.ballot())
                .collect(toSet());
        boolean collided = votes.stream().map(Vote::value).distinct().count() > 1;
        if (owner(m.ballot()).equals(n)
                && m.ballot() == s.coordinator().ballot()
                && collided
                && isClassicQuorum(voters(votes))) {
            Command v = pick(votes, Optional.of(m.value())).orElseThrow();
            return Step.sending(
                    s.withCoordinator(Coordinator.idle(m.ballot() + 1)).withLearner(learner),
                    new Accept(n, acceptors, m.ballot() + 1, v));
        }
        return Step.to(s.withLearner(learner));
    }

    /** A coordinator learns of a higher ballot and abandons its own (§2.3). */
    private static Step<Node, Message> handleRefusal(Node s, Refusal m) {
        return m.ballot() > s.coordinator().ballot()
                ? Step.to(s.withCoordinator(Coordinator.idle(m.ballot())))
                : Step.to(s);
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Prepare prepare -> handlePrepare(n, s, prepare);
            case Promise promise -> handlePromise(n, s, promise);
            case Accept accept -> handleAccept(n, s, accept);
            case Any any -> handleAny(n, s, any);
            case Accepted accepted -> handleAccepted(n, s, accepted);
            case Refusal refusal -> handleRefusal(s, refusal);
        };
    }
}
