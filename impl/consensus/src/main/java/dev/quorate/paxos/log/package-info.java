/**
 * Multi-Paxos as in the textbook: a replicated log in which Paxos chooses each command. Read
 * {@link dev.quorate.paxos.log.PaxosLog} beside {@code specs/paxos/PaxosLog.tla}; both have the same actions in the
 * same order. For heartbeats, snapshots and fast reads, continue with {@link dev.quorate.paxos.multi}.
 */
package dev.quorate.paxos.log;
