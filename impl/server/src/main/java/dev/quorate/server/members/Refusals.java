package dev.quorate.server.members;

import dev.quorate.core.NodeId;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.peers.Refusal;
import dev.quorate.server.storage.DiskException;
import java.util.Optional;

/** The reasons why a server with the wrong data folder is refused. Each says what to do. */
final class Refusals {
    private Refusals() {}

    /** Decides whether a server that has joined accepts a node with this introduction. */
    static Optional<Refusal> check(Roster roster, NodeId node, Introduction introduction) {
        Optional<Member> known = roster.member(node);
        boolean isNew = introduction.generation() == 0;
        if (known.isEmpty() || (known.get().isRemoved() && isNew)) {
            return refuse(
                    Refusal.Reason.UNKNOWN_PEER,
                    "server " + node + " is not a member of this cluster; to add it, run `quorate admin add " + node
                            + "`");
        } else if (known.get().isRemoved()) {
            return refuse(
                    Refusal.Reason.FOLDER,
                    "server " + node + " was removed from the cluster; to add it again, start it with an empty data"
                            + " folder");
        } else if (introduction.folder() == known.get().folder()) {
            return Optional.empty();
        }
        return refuse(Refusal.Reason.FOLDER, isNew ? otherData(node) : replaced(node));
    }

    static String otherData(NodeId node) {
        return "server " + node + " was known with other data: its disk was emptied or is not mounted. Mount the right"
                + " disk, or run `quorate admin replace " + node + "`. " + DiskException.LOST_MAJORITY;
    }

    /** A leader that accepts the folder would find nothing to replace. All servers refuse a third one. */
    static String disputed(NodeId node) {
        return "the others know server " + node + " with different data, because its disk was emptied while the cluster"
                + " was founded. Stop it, empty its data folder once more, start it, and run `quorate admin replace "
                + node + "`";
    }

    private static String replaced(NodeId node) {
        return "server " + node + " belongs to another cluster with the same name, or it was replaced and this is its"
                + " old data folder. If it was replaced, start it with its new folder, or with an empty one and"
                + " `quorate admin replace " + node + "`";
    }

    private static Optional<Refusal> refuse(Refusal.Reason reason, String text) {
        return Optional.of(new Refusal(reason, text));
    }
}
