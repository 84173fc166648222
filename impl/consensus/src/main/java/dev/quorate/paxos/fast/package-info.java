/**
 * Fast Paxos: nodes agree on one value, two message delays after a client has sent it, unless two clients send
 * different values at the same time. Read {@link dev.quorate.paxos.fast.FastPaxos} beside
 * {@code specs/paxos/FastPaxos.tla}; both have the same actions in the same order.
 */
@NullMarked
package dev.quorate.paxos.fast;

import org.jspecify.annotations.NullMarked;
