/** Starts a cluster for etcd's or ZooKeeper's clients inside a test. Start with {@link dev.quorate.junit.QuorateCluster}. */
@NullMarked
package dev.quorate.junit;

import org.jspecify.annotations.NullMarked;
