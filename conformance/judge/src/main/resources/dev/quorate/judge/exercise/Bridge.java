import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.raft.Entry;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Role;
import dev.quorate.judge.exercise.StudentNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Connects one object of {@link MyRaft} with our own types. It is compiled together with the student's files. */
public final class Bridge implements StudentNode {
    private final Node node = new MyRaft();

    /** The log when it was last translated. Most steps do not change it. */
    private List<Node.Entry> seen = List.of();

    private List<Entry> translated = List.of();

    public Bridge(NodeId id, List<NodeId> nodes) {
        node.id = id.name();
        node.peers = nodes.stream().map(NodeId::name).collect(Collectors.toCollection(TreeSet::new));
        node.peers.remove(node.id);
    }

    @Override
    public void call(Event event) {
        if (event instanceof Event.Timeout) {
            node.timeout();
        } else if (event instanceof Event.ClientRequest request) {
            node.clientRequest(request.command().name());
        } else if (event instanceof Event.SendAppendEntries send) {
            node.sendAppendEntries(send.peer().name());
        } else {
            node.restart();
        }
    }

    @Override
    public void receive(Object own) {
        if (own instanceof Node.RequestVote m) {
            node.handleRequestVote(m);
        } else if (own instanceof Node.RequestVoteReply m) {
            node.handleRequestVoteReply(m);
        } else if (own instanceof Node.AppendEntries m) {
            node.handleAppendEntries(m);
        } else {
            node.handleAppendEntriesReply((Node.AppendEntriesReply) own);
        }
    }

    @Override
    public List<Sent> takeSent() {
        List<Sent> sent = new ArrayList<>();
        node.sent.forEach(message -> sent.add(new Sent(message, message(message))));
        node.sent.clear();
        return sent;
    }

    private static Message message(Node.Message message) {
        NodeId from = new NodeId(message.from());
        NodeId to = new NodeId(message.to());
        if (message instanceof Node.RequestVote m) {
            return new Message.RequestVote(from, to, m.term(), m.lastLogIndex(), m.lastLogTerm());
        } else if (message instanceof Node.RequestVoteReply m) {
            return new Message.RequestVoteReply(from, to, m.term(), m.granted());
        } else if (message instanceof Node.AppendEntries m) {
            return new Message.AppendEntries(
                    from, to, m.term(), m.prevLogIndex(), m.prevLogTerm(), entries(m.entries()), m.leaderCommit());
        }
        Node.AppendEntriesReply m = (Node.AppendEntriesReply) message;
        return new Message.AppendEntriesReply(from, to, m.term(), m.success(), m.matchIndex());
    }

    private static List<Entry> entries(List<Node.Entry> entries) {
        return entries.stream()
                .map(entry -> new Entry(entry.term(), new Command(isOfAClient(entry.command()) ? entry.command() : NO_OP)))
                .toList();
    }

    private static boolean isOfAClient(String command) {
        return command != null && command.length() > 1 && command.charAt(0) == 'c' && "123456789".indexOf(command.charAt(1)) >= 0;
    }

    /** The spec leaves empty what a role does not use. The student's own fields keep whatever they hold. */
    @Override
    public dev.quorate.raft.Node state() {
        check(node.currentTerm >= 0, "currentTerm is negative");
        check(node.commitIndex >= 0, "commitIndex is negative");
        check(
                node.role != Node.Role.LEADER || node.commitIndex <= node.log.size(),
                "the leader's commitIndex is beyond the end of its log");
        check(
                node.votedFor == null || node.votedFor.equals(node.id) || node.peers.contains(node.votedFor),
                "votedFor must be the id of a node, or null");
        if (!seen.equals(node.log)) {
            seen = new ArrayList<>(node.log);
            check(
                    seen.stream().allMatch(entry -> entry.term() >= 1),
                    "the log has an entry of term 0; it begins empty, and only a leader makes entries");
            translated = dev.quorate.core.PersistentList.from(entries(seen));
        }
        boolean isCandidate = node.role == Node.Role.CANDIDATE;
        boolean isLeader = node.role == Node.Role.LEADER;
        return new dev.quorate.raft.Node(
                node.currentTerm,
                Optional.ofNullable(node.votedFor).map(NodeId::new),
                translated,
                isLeader ? Role.LEADER : isCandidate ? Role.CANDIDATE : Role.FOLLOWER,
                isCandidate ? node.votesGranted.stream().map(NodeId::new).collect(Collectors.toSet()) : Set.of(),
                isLeader ? byPeer(node.nextIndex) : Map.of(),
                isLeader ? byPeer(node.matchIndex) : Map.of(),
                Math.min(node.commitIndex, node.log.size()));
    }

    private static void check(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException(problem);
        }
    }

    private Map<NodeId, Integer> byPeer(Map<String, Integer> indexes) {
        Map<NodeId, Integer> byPeer = new HashMap<>();
        indexes.forEach((peer, index) -> byPeer.put(new NodeId(peer), index));
        check(!byPeer.containsValue(null), "nextIndex or matchIndex holds a null");
        byPeer.remove(new NodeId(node.id));
        return byPeer;
    }
}
