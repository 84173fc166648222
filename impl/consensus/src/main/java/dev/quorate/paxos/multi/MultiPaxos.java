package dev.quorate.paxos.multi;

import static dev.quorate.core.Sets.minus;
import static dev.quorate.core.Sets.plus;
import static dev.quorate.paxos.multi.Role.CANDIDATE;
import static dev.quorate.paxos.multi.Role.FOLLOWER;
import static dev.quorate.paxos.multi.Role.LEADER;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Quorum;
import dev.quorate.core.Step;
import dev.quorate.paxos.Ballots;
import dev.quorate.paxos.multi.Message.Accept;
import dev.quorate.paxos.multi.Message.Accepted;
import dev.quorate.paxos.multi.Message.Commit;
import dev.quorate.paxos.multi.Message.Prepare;
import dev.quorate.paxos.multi.Message.Promise;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Multi-Paxos as in the textbook: a replicated log in which Paxos chooses the command of each slot. A leader runs phase
 * 1 once, for all slots; after that, each command needs only phase 2.
 *
 * <p>Read it beside {@code specs/paxos/MultiPaxos.tla}: actions and helpers have the same names as in the spec, in the
 * same order. In each method, {@code n} is the node and {@code s} is its state.
 *
 * <p>Source: L. Lamport, "Paxos Made Simple" (2001); § refers to its sections. The spec's header lists the differences
 * from the paper.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class MultiPaxos implements Protocol<Node, Event, Message> {
    /** A command that changes nothing. A new leader fills gaps in the log with it; clients never send it. */
    public static final Command NO_OP = new Command("NoOp");

    private final Set<NodeId> nodes;
    private final Ballots ballots;

    /** A cluster of these nodes, at least two. */
    public MultiPaxos(Set<NodeId> nodes) {
        if (nodes.size() < 2) {
            throw new IllegalArgumentException("expected at least two nodes, found " + nodes);
        }
        this.nodes = new TreeSet<>(nodes);
        ballots = new Ballots(nodes);
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(0, Map.of(), FOLLOWER, Map.of(), Map.of(), List.of());
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Timeout _ -> timeout(n, s);
            case Event.ClientRequest request -> clientRequest(n, s, request.command());
            case Event.Restart _ -> restart(s);
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** The last of these slots; 0 if there is none. */
    private static int last(Set<Integer> slots) {
        return slots.stream().mapToInt(slot -> slot).max().orElse(0);
    }

    /** The map f, but with the values of g wherever g has one. */
    private static <K, V> Map<K, V> with(Map<K, V> f, Map<K, V> g) {
        Map<K, V> both = new HashMap<>(f);
        both.putAll(g);
        return both;
    }

    private boolean isQuorum(Set<NodeId> members) {
        return Quorum.isMajority(members, nodes);
    }

    private Set<NodeId> peers(NodeId n) {
        return minus(nodes, n);
    }

    /** s as a follower, without the fields that only a candidate or a leader uses. */
    private static Node follower(Node s) {
        return s.withRole(FOLLOWER).withPromises(Map.of()).withAcks(Map.of());
    }

    /** Moves to {@code ballot} if it is higher. From then on, the node takes part in no lower ballot (§2.2, P1a). */
    private static Node adopt(Node s, int ballot) {
        return ballot > s.ballot() ? follower(s).withBallot(ballot) : s;
    }

    /**
     * The state after a restart. On disk are the ballot and the accepted proposals (§2.5).
     *
     * <p>Suppose that n1 and n2 accept a command, so it is chosen. If n2 restarts and forgets this, n3 can lead with
     * n2's promise, hear of no command, and choose another one for the slot. See
     * {@code quorate show multi-paxos/forget-accepted}.
     */
    private static Node durable(Node s) {
        return follower(s).withLog(List.of());
    }

    /**
     * The command that a new leader proposes in a slot: the one with the highest ballot that the promises report or, if
     * they report none, a no-op (§2.2, P2c; §3).
     *
     * <p>Suppose that n1 proposes in slots 1 and 2, only the second proposal reaches n2, and n1 fails. Slot 2 may be
     * chosen, so the next leader keeps its command. Nobody can apply it until slot 1 is filled. See
     * {@code quorate show multi-paxos/gap-filled}.
     */
    private static Command pick(Map<NodeId, Map<Integer, Proposal>> promises, int slot) {
        return promises.values().stream()
                .filter(accepted -> accepted.containsKey(slot))
                .map(accepted -> accepted.get(slot))
                .max(Comparator.comparingInt(Proposal::ballot))
                .map(Proposal::command)
                .orElse(NO_OP);
    }

    /** A leader learns the commands that a quorum has accepted, in the order of the slots. */
    private Node learn(Node s) {
        PersistentList<Command> log = PersistentList.from(s.log());
        while (isQuorum(s.acks().getOrDefault(log.size() + 1, Set.of()))) {
            log = log.plus(s.accepted().get(log.size() + 1).command());
        }
        int known = log.size();
        Map<Integer, Set<NodeId>> open = new HashMap<>(s.acks());
        open.keySet().removeIf(slot -> slot <= known);
        return s.withLog(log).withAcks(open);
    }

    /** The longer of two logs. One is always the beginning of the other. */
    private static List<Command> longer(List<Command> log, List<Command> told) {
        return told.size() > log.size() ? told : log;
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node.

    /** Node n has not heard from a leader, and becomes a candidate in a new ballot: phase 1a for all slots (§3). */
    private Step<Node, Message> timeout(NodeId n, Node s) {
        if (s.role() == LEADER) {
            return Step.to(s);
        }
        int b = ballots.next(n, s.ballot());
        return Step.sending(
                s.withBallot(b).withRole(CANDIDATE).withPromises(Map.of(n, s.accepted())), new Prepare(n, peers(n), b));
    }

    /** Leader n accepts a command in each of these slots, and asks its peers to do the same: phase 2a. */
    private Step<Node, Message> propose(NodeId n, Node s, Map<Integer, Command> commands) {
        Map<Integer, Proposal> proposals = new HashMap<>();
        Map<Integer, Set<NodeId>> acks = new HashMap<>();
        Set<Message> requests = new LinkedHashSet<>();
        commands.forEach((slot, command) -> {
            proposals.put(slot, new Proposal(s.ballot(), command));
            acks.put(slot, Set.of(n));
            requests.add(new Accept(n, peers(n), s.ballot(), slot, command));
        });
        return new Step<>(s.withAccepted(with(s.accepted(), proposals)).withAcks(with(s.acks(), acks)), requests);
    }

    /** A client sends a command to node n, which proposes it in the next slot if it leads (§3). */
    private Step<Node, Message> clientRequest(NodeId n, Node s, Command c) {
        if (s.role() != LEADER) {
            return Step.to(s);
        }
        int next = Math.max(s.log().size(), last(s.acks().keySet())) + 1;
        return propose(n, s, Map.of(next, c));
    }

    /** The node restarts with what it has on disk. */
    private static Step<Node, Message> restart(Node s) {
        return Step.to(durable(s));
    }

    /** An acceptor promises to take part in no lower ballot, and reports what it has accepted: phase 1b. */
    private static Step<Node, Message> handlePrepare(NodeId n, Node old, Prepare m) {
        Node s = adopt(old, m.ballot());
        if (m.ballot() < s.ballot()) {
            return Step.to(s);
        }
        return Step.sending(s, new Promise(n, Set.of(m.from()), m.ballot(), s.accepted()));
    }

    /** A candidate leads once a quorum has promised its ballot. It makes new proposals for all open slots (§3). */
    private Step<Node, Message> handlePromise(NodeId n, Node old, Promise m) {
        if (m.ballot() != old.ballot() || old.role() != CANDIDATE) {
            return Step.to(old);
        }
        Node s = old.withPromises(with(old.promises(), Map.of(m.from(), m.accepted())));
        if (!isQuorum(s.promises().keySet())) {
            return Step.to(s);
        }
        Set<Integer> reported = new HashSet<>();
        s.promises().values().forEach(accepted -> reported.addAll(accepted.keySet()));
        Map<Integer, Command> commands = new TreeMap<>();
        for (int slot = s.log().size() + 1; slot <= last(reported); slot++) {
            commands.put(slot, pick(s.promises(), slot));
        }
        return propose(n, s.withRole(LEADER).withPromises(Map.of()), commands);
    }

    /** An acceptor accepts a proposal unless it has promised a higher ballot: phase 2b. */
    private static Step<Node, Message> handleAccept(NodeId n, Node old, Accept m) {
        Node s = adopt(old, m.ballot());
        if (m.ballot() < s.ballot()) {
            return Step.to(s);
        }
        Proposal proposal = new Proposal(m.ballot(), m.command());
        return Step.sending(
                s.withAccepted(with(s.accepted(), Map.of(m.slot(), proposal))),
                new Accepted(n, Set.of(m.from()), m.ballot(), m.slot()));
    }

    /** A leader counts the nodes that have accepted its proposal, and tells its peers when the log has grown. */
    private Step<Node, Message> handleAccepted(NodeId n, Node s, Accepted m) {
        if (m.ballot() != s.ballot() || !s.acks().containsKey(m.slot())) {
            return Step.to(s);
        }
        Set<NodeId> acks = plus(s.acks().get(m.slot()), m.from());
        Node learned = learn(s.withAcks(with(s.acks(), Map.of(m.slot(), Set.copyOf(acks)))));
        return learned.log().size() == s.log().size()
                ? Step.to(learned)
                : Step.sending(learned, new Commit(n, peers(n), s.ballot(), learned.log()));
    }

    /** A learner is told which commands are chosen (§2.3). */
    private static Step<Node, Message> handleCommit(Node old, Commit m) {
        Node s = adopt(old, m.ballot());
        return Step.to(s.withLog(longer(s.log(), m.log())));
    }

    private Step<Node, Message> receive(NodeId n, Node s, Message m) {
        return switch (m) {
            case Prepare prepare -> handlePrepare(n, s, prepare);
            case Promise promise -> handlePromise(n, s, promise);
            case Accept accept -> handleAccept(n, s, accept);
            case Accepted accepted -> handleAccepted(n, s, accepted);
            case Commit commit -> handleCommit(s, commit);
        };
    }
}
