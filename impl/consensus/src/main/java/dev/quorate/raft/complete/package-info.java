/**
 * Raft with the features that a production cluster needs: snapshots, membership changes, leadership transfer, PreVote,
 * and reads without a log entry. Read {@link dev.quorate.raft.Raft} first, then
 * {@link dev.quorate.raft.complete.RaftComplete} beside {@code specs/raft/RaftComplete.tla}.
 */
@NullMarked
package dev.quorate.raft.complete;

import org.jspecify.annotations.NullMarked;
