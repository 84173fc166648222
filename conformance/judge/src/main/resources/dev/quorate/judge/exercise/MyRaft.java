/**
 * Your Raft. Each node is one object of this class, and a method is called when something happens to it: change the
 * fields of {@link Node}, and call {@code send}. There are no threads, clocks or files. You may add methods and fields.
 *
 * <p>The judge asks for the methods in this order: elections, replication, safety, restarts.
 */
final class MyRaft extends Node {
    // 1. Elections (§5.1, §5.2)

    /** This node does not lead, and has heard of no leader for an election timeout. Start an election in a new term. */
    @Override
    void timeout() {}

    /** Answer a candidate. A node has one vote in each term. Also read "Rules for Servers" in Figure 2. */
    @Override
    void handleRequestVote(RequestVote m) {}

    /** Count a vote. With the votes of a majority of the cluster, a candidate becomes the leader. */
    @Override
    void handleRequestVoteReply(RequestVoteReply m) {}

    // 2. Replication (§5.3)

    /** A client sends a command. Only a leader accepts it. */
    @Override
    void clientRequest(String command) {}

    /** This node leads, and it is time for a heartbeat. Send this peer the entries that it may lack, if any. */
    @Override
    void sendAppendEntries(String peer) {}

    /** Make this log like the leader's, and answer. The message may be old: the log may have grown since it was sent. */
    @Override
    void handleAppendEntries(AppendEntries m) {}

    /** Learn how far the follower's log matches, and what is committed. Answers arrive late, twice and in any order. */
    @Override
    void handleAppendEntriesReply(AppendEntriesReply m) {}

    // 3. Safety (§5.3, §5.4): no new methods, but now leaders change. Which entries must a follower remove? Which
    // candidates must not get a vote? And when may a new leader increase its commitIndex?

    // 4. Restarts (Figure 2, "Persistent state")

    /** The node crashed, and starts again. So far, it has no disk. Delete the lines of the fields that need one. */
    @Override
    void restart() {
        currentTerm = 0;
        votedFor = null;
        log.clear();
        commitIndex = 0;
        role = Role.FOLLOWER;
        votesGranted.clear();
        nextIndex.clear();
        matchIndex.clear();
    }
}
