/**
 * Connects Multi-Paxos ({@link dev.quorate.paxos.complete}) to the server: how a replica drives it,
 * and how its states and messages become bytes. Start with {@link dev.quorate.server.paxos.MultiPaxosEngine}.
 */
package dev.quorate.server.paxos;
