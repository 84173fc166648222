/**
 * Checks what ZooKeeper's clients have seen. Every reply has a zxid, its place in the order of all transactions. So the
 * checker needs no search: it replays the transactions once and compares each reply with the state at its zxid. Start with
 * {@link dev.quorate.conformance.server.watches.zookeeper.HistoryChecker}.
 */
package dev.quorate.conformance.server.watches.zookeeper;
