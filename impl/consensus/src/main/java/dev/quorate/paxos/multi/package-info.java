/**
 * Multi-Paxos as in the textbook: a replicated log in which Paxos chooses each command. Read
 * {@link dev.quorate.paxos.multi.MultiPaxos} beside {@code specs/paxos/MultiPaxos.tla}; both have the same actions in the
 * same order. For heartbeats, snapshots and fast reads, continue with {@link dev.quorate.paxos.multi.complete}.
 */
@NullMarked
package dev.quorate.paxos.multi;

import org.jspecify.annotations.NullMarked;
