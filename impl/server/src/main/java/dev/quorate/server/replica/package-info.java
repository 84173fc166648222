/**
 * Runs a protocol core as a replica: with a disk, a network, timers and a thread. Start with
 * {@link dev.quorate.server.replica.Replica}. It knows no particular protocol: a
 * {@link dev.quorate.server.replica.ProtocolAdapter} connects each core to it. Of the state machine, it knows
 * only {@link dev.quorate.server.replica.Machine}. {@link dev.quorate.server.snapshots.SnapshotStore} keeps its snapshots.
 */
@NullMarked
package dev.quorate.server.replica;

import org.jspecify.annotations.NullMarked;
