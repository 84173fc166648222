/**
 * Multi-Paxos for production: a replicated log in which Paxos chooses each entry. A stable leader needs only one round of
 * messages for an entry. Read {@link dev.quorate.paxos.multi}, the textbook version, first. Then read
 * {@link dev.quorate.paxos.multi.complete.MultiPaxosComplete} beside {@code specs/paxos/MultiPaxosComplete.tla}; both have the same actions in the
 * same order.
 */
@NullMarked
package dev.quorate.paxos.multi.complete;

import org.jspecify.annotations.NullMarked;
