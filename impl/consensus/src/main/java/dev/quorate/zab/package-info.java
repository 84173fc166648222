/**
 * Zab, the protocol that replicates ZooKeeper's data. The textbook version is in {@link dev.quorate.zab.paper}: start
 * there. The version for production has three parts. First the servers elect a leader
 * ({@link dev.quorate.zab.election}). Then the leader broadcasts transactions, and all servers deliver them in the same
 * order ({@link dev.quorate.zab.complete}). A whole server, which does both, is in {@link dev.quorate.zab.zookeeper}.
 * The specs are in {@code specs/zab}.
 */
package dev.quorate.zab;
