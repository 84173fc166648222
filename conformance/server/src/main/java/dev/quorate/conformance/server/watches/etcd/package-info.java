/**
 * Checks what etcd's clients have seen. Every reply has a revision, its place in the order of all changes. So the checker
 * needs no search: it replays the changes once and compares each reply with the state at its revision. Start with {@link
 * dev.quorate.conformance.server.watches.etcd.HistoryChecker}.
 */
package dev.quorate.conformance.server.watches.etcd;
