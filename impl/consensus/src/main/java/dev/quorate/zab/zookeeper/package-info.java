/**
 * The replication protocol of a whole ZooKeeper server: it elects a leader, then broadcasts with Zab. Read
 * {@link dev.quorate.zab.zookeeper.ZooKeeper} beside {@code specs/zab/ZooKeeperServer.tla}.
 *
 * <p>Zab needs connections that keep messages in order and lose none. This package builds them on a network that may
 * lose messages: it numbers the messages, and closes a connection when one is missing.
 */
@NullMarked
package dev.quorate.zab.zookeeper;

import org.jspecify.annotations.NullMarked;
