/**
 * Zab, the protocol that replicates ZooKeeper's data, as its paper tells it. Read {@link dev.quorate.zab.Zab} beside
 * {@code specs/zab/Zab.tla}; both have the same actions in the same order.
 *
 * <p>The version for production has three parts. First the servers elect a leader ({@link dev.quorate.zab.election}).
 * Then the leader broadcasts transactions ({@link dev.quorate.zab.complete}). A whole server, which does both, is in
 * {@link dev.quorate.zab.zookeeper}.
 */
@NullMarked
package dev.quorate.zab;

import org.jspecify.annotations.NullMarked;
