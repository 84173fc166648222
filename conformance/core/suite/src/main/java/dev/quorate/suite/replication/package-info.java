/** Binds the simpler schemes of replication to their specs. Start at {@link dev.quorate.suite.replication.AbdBinding}. */
package dev.quorate.suite.replication;
