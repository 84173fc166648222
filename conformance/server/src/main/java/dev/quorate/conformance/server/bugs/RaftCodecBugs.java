package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Node;
import dev.quorate.server.protocols.RaftCodec;
import dev.quorate.server.wire.Encoder;

/** Bugs in what a server of Raft writes to disk. */
@Planted(in = RaftCodec.class, spec = "server", simulate = "raft")
public final class RaftCodecBugs {
    private RaftCodecBugs() {}

    @Bug(
            value = "The term and the vote are not written to disk.",
            method = "changes",
            seen = "NodeDB-Lab/nodedb#161 the function that writes them is never called")
    public static void unsavedVote(
            Original<Void> changes, RaftCodec codec, Node before, Event event, Node after, Encoder out) {
        Node voted = new Node(
                after.currentTerm(),
                after.votedFor(),
                before.log(),
                before.role(),
                before.leader(),
                before.votesGranted(),
                before.leading(),
                before.commitIndex());
        changes.call(voted, event, after, out);
    }

    @Bug(
            value = "A vote is written to disk only if the term changes in the same step.",
            method = "changes",
            simulate = "raft 5 chaos")
    public static void voteOnlyWithTerm(
            Original<Void> changes, RaftCodec codec, Node before, Event event, Node after, Encoder out) {
        if (before.currentTerm() == after.currentTerm()) {
            unsavedVote(changes, codec, before, event, after, out);
        } else {
            changes.call(before, event, after, out);
        }
    }

    @Bug(value = "The log is not written to disk.", method = "isSame")
    public static boolean unsavedLog(Log before, Log after) {
        return true;
    }

    @Bug(
            value = "Entries that were replaced come back after a restart.",
            method = "kept",
            seen = {
                "etcd-io/etcd#22442 they return if a snapshot covers those that replaced them",
                "formancehq/ledger#2076 so a server misses two transactions that were confirmed"
            })
    public static long replacedEntriesReturn(Log before, Log after) {
        return Math.min(before.lastIndex(), after.lastIndex());
    }
}
