/**
 * The data that etcd's clients see: keys with all their versions, transactions, leases and watches. A replicated log drives
 * it, so that all servers have the same contents.
 *
 * <p>Start with {@link dev.quorate.etcd.StateMachine}. {@link dev.quorate.etcd.Request} describes the commands in the log,
 * {@link dev.quorate.etcd.State} the contents, and {@link dev.quorate.etcd.Event} what watches report.
 *
 * <p>A server first submits {@link dev.quorate.etcd.Request.Open}, and then numbers the requests of its clients (see {@link
 * dev.quorate.etcd.Submission}). It answers reads from its own state ({@link dev.quorate.etcd.Reads}), and so needs no log
 * entry for them.
 */
@NullMarked
package dev.quorate.etcd;

import org.jspecify.annotations.NullMarked;
