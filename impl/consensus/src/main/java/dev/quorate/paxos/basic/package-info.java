/**
 * Basic Paxos: several nodes agree on one value, although nodes may crash and messages may be lost. Read
 * {@link dev.quorate.paxos.basic.BasicPaxos} beside {@code specs/paxos/BasicPaxos.tla}; both have the same actions in
 * the same order.
 */
@NullMarked
package dev.quorate.paxos.basic;

import org.jspecify.annotations.NullMarked;
