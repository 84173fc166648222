package dev.quorate.raft;

import static org.junit.jupiter.api.Assertions.fail;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.raft.Message.AppendEntriesReply;
import dev.quorate.raft.Message.RequestVoteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of nodes n1, n2, ... that a test controls: it decides which events happen and which messages arrive. All
 * other messages are lost.
 */
final class Cluster {
    static final Command COMMAND = new Command("c");

    private final Raft raft;
    private final Map<NodeId, Node> nodes = new TreeMap<>();

    Cluster(int size) {
        Set<NodeId> ids = IntStream.rangeClosed(1, size).mapToObj(Cluster::id).collect(Collectors.toSet());
        raft = new Raft(ids);
        ids.forEach(n -> nodes.put(n, raft.initial(n)));
    }

    static NodeId id(int i) {
        return new NodeId("n" + i);
    }

    Node node(int i) {
        return nodes.get(id(i));
    }

    /** Replaces the state of a node. */
    void set(int i, Node state) {
        nodes.put(id(i), state);
    }

    /** The terms of the entries in a node's log. They identify the log, because all commands in a test are the same. */
    List<Integer> terms(int i) {
        return node(i).log().stream().map(Entry::term).toList();
    }

    /** Node i starts an election, and its requests reach only these nodes. Returns those that vote for it. */
    List<Integer> elect(int i, int... asked) {
        Set<Message> requests = happens(new Event.Timeout(id(i)));
        List<Integer> voters = new ArrayList<>();
        for (int p : asked) {
            if (arrive(to(p, requests)) instanceof RequestVoteReply vote) {
                arrive(vote);
                if (vote.granted()) {
                    voters.add(p);
                }
            }
        }
        return voters;
    }

    void request(int i) {
        happens(new Event.ClientRequest(id(i), COMMAND));
    }

    void restart(int i) {
        happens(new Event.Restart(id(i)));
    }

    /** Node i sends each follower the entries that it may be missing, until their logs agree. */
    void replicate(int i, int... followers) {
        for (int p : followers) {
            int attempts = node(i).log().size() + 2;
            while (!send(i, p).success()) {
                if (--attempts == 0) {
                    fail(id(p) + " still refuses what " + id(i) + " sends: " + node(p) + ", " + node(i));
                }
            }
        }
    }

    private AppendEntriesReply send(int i, int p) {
        Set<Message> sent = happens(new Event.SendAppendEntries(id(i), id(p)));
        if (sent.isEmpty()) {
            fail(id(i) + " should lead, but sends nothing: " + node(i));
        }
        AppendEntriesReply reply = (AppendEntriesReply) arrive(to(p, sent));
        arrive(reply);
        return reply;
    }

    /** Delivers a message, and returns the answer or, if there is none, the message itself. */
    private Message arrive(Message m) {
        Set<Message> replies = happens(new Event.Receive(m.to(), m));
        return replies.isEmpty() ? m : replies.iterator().next();
    }

    private Set<Message> happens(Event event) {
        Step<Node, Message> step = raft.step(nodes.get(event.node()), event);
        nodes.put(event.node(), step.state());
        return step.messages();
    }

    private static Message to(int p, Set<Message> messages) {
        return messages.stream()
                .filter(m -> m.to().equals(id(p)))
                .findFirst()
                .orElseGet(() -> fail("nothing was sent to " + id(p) + ": " + messages));
    }
}
