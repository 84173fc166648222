/**
 * Decides who belongs to the cluster, and when a server with a new data folder takes part. Start with
 * {@link dev.quorate.server.members.Membership}.
 *
 * <p>A server whose disk was emptied has forgotten its votes and its log, and the others still rely on them. If it
 * simply continued, acknowledged writes could be lost. To the server itself, an emptied disk looks like a new one. So
 * each data folder has a random identity, and the other servers remember it.
 *
 * <p><b>How a cluster begins.</b> A server with a new folder connects to the others, but has no replica. When every
 * other server has answered it once, and all are new, an operator can found the cluster. The command names these very
 * folders by {@linkplain dev.quorate.server.members.Roster#code a code}, so it cannot be repeated with emptied ones. The
 * other servers follow when all have answered them, and each is new, too, or knows their folder.
 *
 * <p>Suppose that new servers began by themselves. Server 1 founds a cluster alone, which grows to three. Then server 1
 * starts without its disk, and founds a second cluster. No server can tell this from a first start; only an operator can.
 *
 * <p>Before a server takes part, it saves the folders of all servers. From then on it refuses a server that comes with
 * another folder.
 *
 * <p><b>Why no acknowledged write is lost.</b> Assume that server 1 began with folder A, and comes back with an empty
 * folder B. Let S be a server that has a write to which A contributed.
 *
 * <ul>
 *   <li>S accepted messages from A, so it has saved A as the folder of server 1. As long as S has its disk, it refuses
 *       B, and B stays silent.
 *   <li>If S was down, B waits for its answer, which comes when S is back.
 *   <li>If S has lost its disk, too, it has lost the write. If that happened to all servers that had it, nobody can
 *       bring it back. If one of them is left, the first two points hold for it.
 *   <li>If S was still new when it answered B, it took part later than that. By then A was gone, so S has no write to
 *       which A contributed.
 * </ul>
 *
 * <p>A crash changes nothing: what a server has heard is forgotten and asked for again, and the file with the members
 * is either complete or does not exist. {@code FoundingTest} explores all orders of events with three servers, and two
 * disks that are lost at any time.
 *
 * <p>If a disk is emptied while the cluster is just beginning, some servers may have saved the old folder, and others
 * neither one. Then the server stays silent until somebody replaces it, although it might have nothing to lose.
 *
 * <p><b>How a server is replaced.</b> {@code quorate admin replace} tells one server to accept the new folder. This
 * raises the <em>generation</em> of the member. Servers tell each other what they know, and the higher generation
 * counts; for Raft, see below. The old folder is refused from then on.
 *
 * <p>A server never accepts a folder on the word of its owner, only on that of a member. So the folders are the identity of a
 * cluster, and two clusters with the same name refuse each other.
 *
 * <p>The new server begins when every other server has accepted its folder, or is new itself and has heard from this
 * one. A server says that it has accepted a folder only after it has closed the connections with the old server, and has handled or dropped
 * all messages that had arrived on them. So nothing from the old server arrives after the new one has begun.
 *
 * <p>With Multi-Paxos and Zab, the new server continues the node of the old one. It begins above the ballots or epochs of
 * all others; see {@link dev.quorate.core.ReplicatedLog#replace}.
 *
 * <p>The specs ask all others at one instant; a server hears them one by one. Suppose that a candidate has a promise of the
 * lost disk. It wins over a server that has answered already, and then loses its own disk. No answer would show its ballot. So
 * an answer counts only if its sender knows the folders from which all other answers come, and so has shut out the earlier
 * ones. These are the crash vectors of E. Michael et al., "Recovering Shared Objects Without Stable Storage" (DISC 2017).
 *
 * <p>With Raft, a new folder is a new node, with {@linkplain dev.quorate.server.turns.NodeNames a name of its own}. The
 * leader removes the old node, and adds the new one as a learner. Raft is safe without the wait for all servers. But a
 * server that had not heard of the new folder would refuse it, even if the two were the only majority.
 *
 * <p>With Raft, only leaders admit and remove servers, and the decision of a later leader counts before any generation.
 * {@code specs/raft/Rosters.tla} says why a late decision can neither shut out a voter nor bring a removed server back.
 */
@NullMarked
package dev.quorate.server.members;

import org.jspecify.annotations.NullMarked;
