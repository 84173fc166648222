/**
 * The data that ZooKeeper's clients see: a tree of znodes, sessions and watches. A replicated log drives it, so that all
 * servers have the same tree.
 *
 * <p>Start with {@link dev.quorate.zookeeper.StateMachine}. {@link
 * dev.quorate.zookeeper.Transaction} describes the commands in the log, {@link dev.quorate.zookeeper.Reads} the requests
 * that any server answers from its own copy, and {@link dev.quorate.zookeeper.Watches} the events that it sends to its
 * clients.
 */
@NullMarked
package dev.quorate.zookeeper;

import org.jspecify.annotations.NullMarked;
