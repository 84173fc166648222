package dev.quorate.harness.relay;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A small protocol that needs FIFO channels: followers connect to a node, and that node sends them every number that it
 * counts to. Its spec is {@code Relay.tla}. For tests, it can have a planted bug.
 */
final class Relay implements Protocol<Node, Event, Message> {
    /** The planted bugs. */
    enum Fault {
        NONE,
        /** A node sends its number before the Welcome message that opens the channel. */
        WRONG_ORDER,
        /** A node does not send its number to one of its followers. */
        FORGETS_ONE,
        /** A restart does not close the channels. {@link RelayWorld} contains this bug. */
        NO_HANG_UP
    }

    private final Fault fault;

    Relay(Fault fault) {
        this.fault = fault;
    }

    @Override
    public Node initial(NodeId node) {
        return Node.INITIAL;
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        return switch (event) {
            case Event.Connect e -> connect(s, e);
            case Event.Count e -> count(s, e);
            case Event.Receive e -> receive(s, e);
            default -> Step.to(Node.INITIAL);
        };
    }

    private static Step<Node, Message> connect(Node s, Event.Connect e) {
        if (e.node().equals(e.peer())
                || s.leader().isPresent()
                || !s.followers().isEmpty()) {
            return Step.to(s);
        }
        Node after = new Node(Optional.of(e.peer()), s.number(), s.followers());
        return new Step<>(after, Set.of(new Message.Hello(e.node(), e.peer(), 0)));
    }

    private Step<Node, Message> count(Node s, Event.Count e) {
        if (s.leader().isPresent() || s.followers().isEmpty()) {
            return Step.to(s);
        }
        int next = s.number() + 1;
        Set<Message> sent = new LinkedHashSet<>();
        for (NodeId follower : new TreeSet<>(s.followers())) {
            sent.add(new Message.Count(e.node(), follower, next));
        }
        if (fault == Fault.FORGETS_ONE) {
            sent.remove(sent.iterator().next());
        }
        return new Step<>(new Node(s.leader(), next, s.followers()), sent);
    }

    private Step<Node, Message> receive(Node s, Event.Receive e) {
        if (e.message() instanceof Message.Count m) {
            return Step.to(new Node(s.leader(), m.number(), s.followers()));
        } else if (e.message() instanceof Message.Welcome || s.leader().isPresent()) {
            return Step.to(s);
        }
        NodeId follower = e.message().from();
        Set<NodeId> followers = new TreeSet<>(s.followers());
        followers.add(follower);
        Message welcome = new Message.Welcome(e.node(), follower, 0);
        Message number = new Message.Count(e.node(), follower, s.number());
        Set<Message> sent = new LinkedHashSet<>();
        sent.add(fault == Fault.WRONG_ORDER ? number : welcome);
        sent.add(welcome);
        sent.add(number);
        return new Step<>(new Node(s.leader(), s.number(), Set.copyOf(followers)), sent);
    }
}
