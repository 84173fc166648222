/** Binds both versions of Raft to their specs. Start at {@link dev.quorate.suite.raft.RaftBinding}. */
package dev.quorate.suite.raft;
