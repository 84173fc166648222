/**
 * Binds Multi-Paxos to {@code specs/paxos/MultiPaxosComplete.tla}.
 *
 * <p>Start at {@link dev.quorate.suite.multipaxoscomplete.MultiPaxosCompleteBinding}.
 */
package dev.quorate.suite.multipaxoscomplete;
