/**
 * ABD: a replicated value that behaves like a single copy (an atomic register), without consensus. Clients can read and
 * write it at any node. Read {@link dev.quorate.replication.abd.Abd} beside {@code specs/replication/Abd.tla}.
 */
@NullMarked
package dev.quorate.replication.abd;

import org.jspecify.annotations.NullMarked;
