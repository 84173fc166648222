package dev.quorate.server.members;

import com.google.common.hash.Hashing;
import dev.quorate.server.wire.Utf8;
import java.util.Comparator;

/**
 * The record that a server keeps about a member of the cluster.
 *
 * @param generation how many data folders the member has had, including this one. The founders of a cluster begin with
 *     1, and each replacement adds one; a server that was added later begins with 2. A server that has not joined the
 *     cluster yet has 0
 * @param folder the identity of its data folder; 0 if the member was removed
 * @param address where other servers and clients reach it
 * @param term the term, ballot or epoch in which the cluster has accepted the folder in place of another one; 0 for
 *     founders, and {@link #NEW_NODE} for all later folders of Raft
 * @param decidedIn the term of Raft's leader that has last admitted, removed or confirmed the member; 0 if none has
 */
public record Member(int generation, long folder, @Utf8 String address, long term, long decidedIn) {
    private static final Comparator<Member> ORDER =
            Comparator.comparingLong(Member::decidedIn).thenComparingInt(Member::generation);

    /** The generation of the data folders with which a cluster begins. */
    private static final int FOUNDER = 1;

    /** In place of the term of a data folder that is a new node to the protocol, as with Raft. */
    static final long NEW_NODE = -1;

    /** In place of a server that was never a member. */
    static final Member NOBODY = new Member(FOUNDER, 0, "", 0);

    /** A member about which no leader of Raft has decided. */
    public Member(int generation, long folder, String address, long term) {
        this(generation, folder, address, term, 0);
    }

    /** Whether the member was removed from the cluster. */
    public boolean isRemoved() {
        return folder == 0;
    }

    /** Whether the cluster began with this data folder. */
    public boolean isFounder() {
        return generation == FOUNDER;
    }

    /** Whether this data folder continues the node of a lost one, as with Multi-Paxos and Zab. */
    public boolean isSuccessor() {
        return !isFounder() && !isNewNode();
    }

    /** A number that no folder has. A removed member stays removed. */
    long disputedFolder() {
        return isRemoved() ? folder : Hashing.sha256().hashLong(folder).asLong();
    }

    boolean isNewNode() {
        return term == NEW_NODE;
    }

    boolean hasJoined() {
        return generation > 0;
    }

    /** This member after it has joined, with its first data folder. */
    Member next() {
        return next(folder, address, 0);
    }

    /** This member with its next data folder. */
    Member next(long newFolder, String newAddress, long inTerm) {
        return new Member(generation + 1, newFolder, newAddress, inTerm, decidedIn);
    }

    /**
     * The decision of the later leader, or else the one with the higher generation, or else this one. The same folder
     * keeps its address, because that leader may not know where the server has moved.
     */
    Member newer(Member other) {
        if (ORDER.compare(other, this) <= 0) {
            return this;
        }
        return other.folder == folder ? other.at(address) : other;
    }

    /** This entry as a decision of the leader of a term. */
    Member byLeaderOf(long leadersTerm) {
        return new Member(generation, folder, address, term, leadersTerm);
    }

    /** This member once it was removed. */
    Member removed() {
        return next(0, "", 0);
    }

    Member at(String newAddress) {
        return new Member(generation, folder, newAddress, term, decidedIn);
    }
}
