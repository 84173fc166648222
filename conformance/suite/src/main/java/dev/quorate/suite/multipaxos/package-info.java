/** Binds the textbook Multi-Paxos to {@code specs/paxos/MultiPaxos.tla}. Start at {@link dev.quorate.suite.multipaxos.MultiPaxosBinding}. */
package dev.quorate.suite.multipaxos;
