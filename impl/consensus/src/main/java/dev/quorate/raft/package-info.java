/**
 * Raft, as its paper describes it: leader election and log replication. Read {@link dev.quorate.raft.Raft} beside
 * {@code specs/raft/Raft.tla}; both have the same actions in the same order. For snapshots, membership changes and fast
 * reads, continue with {@link dev.quorate.raft.complete}.
 */
@NullMarked
package dev.quorate.raft;

import org.jspecify.annotations.NullMarked;
