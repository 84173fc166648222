import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One server of a Raft cluster: its state and its messages, by the names of the Raft paper. Section and figure numbers
 * are those of the extended version, https://raft.github.io/raft.pdf.
 *
 * <p>Do not change this file. The judge has its own copy.
 */
abstract class Node {
    enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /**
     * A log entry: a command, and the term in which the leader received it. Clients send c1, c2 and so on. Any other
     * command is a no-op (§8).
     */
    record Entry(int term, String command) {}

    // The messages. `term` is the sender's current term.

    sealed interface Message {
        String from();

        String to();

        int term();
    }

    record RequestVote(String from, String to, int term, int lastLogIndex, int lastLogTerm) implements Message {}

    record RequestVoteReply(String from, String to, int term, boolean granted) implements Message {}

    record AppendEntries(
            String from, String to, int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit)
            implements Message {
        AppendEntries {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The answer to AppendEntries. The paper has no matchIndex; it saves the leader from guessing.
     *
     * @param matchIndex if successful: the index of the last entry that the message covered, which is prevLogIndex if
     *     it had no entries. Otherwise any number that helps your leader, such as the last index at which the logs may
     *     still match.
     */
    record AppendEntriesReply(String from, String to, int term, boolean success, int matchIndex) implements Message {}

    // The cluster. These two fields are set after the constructor, and before any method is called.

    /** The name of this node. */
    String id;

    /** The names of all other nodes. */
    Set<String> peers;

    // The state (Figure 2). A new node starts with these values.

    int currentTerm = 0;

    /** The node that got this node's vote in the current term; null if none did. */
    String votedFor = null;

    /** The log. The paper counts from 1, so entry i is log.get(i - 1). */
    List<Entry> log = new ArrayList<>();

    /** The index of the last entry known to be committed. There is no lastApplied: the judge applies the entries. */
    int commitIndex = 0;

    Role role = Role.FOLLOWER;

    /** Only a candidate uses this: the nodes that have voted for it, itself included. */
    Set<String> votesGranted = new HashSet<>();

    /** Only a leader uses this: for each peer, the index of the next entry to send to it. */
    Map<String, Integer> nextIndex = new HashMap<>();

    /** Only a leader uses this: for each peer, the index up to which its log is known to match. */
    Map<String, Integer> matchIndex = new HashMap<>();

    // Tools.

    final List<Message> sent = new ArrayList<>();

    /** Sends a message. It may arrive late, twice or never. */
    final void send(Message message) {
        if (!id.equals(message.from()) || !(id.equals(message.to()) || peers.contains(String.valueOf(message.to())))) {
            throw new IllegalArgumentException(id + " cannot send " + message);
        } else if (message.term() < 1) {
            throw new IllegalArgumentException("the first election has the term 1, so nobody sends " + message);
        }
        sent.add(message);
    }

    /** The index of the last log entry; 0 if the log is empty. */
    final int lastLogIndex() {
        return log.size();
    }

    /** The term of the entry at an index; 0 for index 0, which is before the first entry. */
    final int termAt(int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    // What may happen to a node. You write these methods in MyRaft.java.

    abstract void timeout();

    abstract void clientRequest(String command);

    abstract void sendAppendEntries(String peer);

    abstract void restart();

    abstract void handleRequestVote(RequestVote m);

    abstract void handleRequestVoteReply(RequestVoteReply m);

    abstract void handleAppendEntries(AppendEntries m);

    abstract void handleAppendEntriesReply(AppendEntriesReply m);
}
