/**
 * Shared parts of the checkers of recorded histories. They replay a history in the order of its numbers, so they need
 * no search: {@link dev.quorate.conformance.server.watches.zookeeper.HistoryChecker} and {@link dev.quorate.conformance.server.watches.etcd.HistoryChecker}.
 */
package dev.quorate.conformance.server.watches;
