/** Binds the Paxos family to its specs. Start at {@link dev.quorate.suite.paxos.BasicPaxosBinding}. */
package dev.quorate.suite.paxos;
