/**
 * Multi-Paxos for production: a replicated log in which Paxos chooses each entry. A stable leader needs only one round of
 * messages for an entry. Read {@link dev.quorate.paxos.log}, the textbook version, first. Then read
 * {@link dev.quorate.paxos.multi.MultiPaxos} beside {@code specs/paxos/MultiPaxos.tla}; both have the same actions in the
 * same order.
 */
package dev.quorate.paxos.multi;
