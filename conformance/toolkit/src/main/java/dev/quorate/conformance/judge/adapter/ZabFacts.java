package dev.quorate.conformance.judge.adapter;

import java.util.List;

/**
 * What a Zab server reports: the meaning of its messages, and its writes. Anything else that it sends is a
 * {@link Summary.Other}. The line protocol uses the same names.
 *
 * <p>A zxid is an epoch and a counter, and both count from 1. The counter 0 stands for the end of the epoch's initial
 * history, and the epoch 0 for an empty history.
 */
public interface ZabFacts {
    /** The sender accepts the receiver's epoch, counts towards its quorum, and names the last zxid of its history. */
    record AckEpoch(long epoch, long currentEpoch, long lastEpoch, long lastCounter) implements Summary {}

    /** The sender leads this epoch, with a history that ends with this zxid. */
    record NewLeader(long epoch, long lastEpoch, long lastCounter) implements Summary.FromLeader {
        @Override
        public long term() {
            return epoch;
        }
    }

    /** A leader broadcasts transactions with consecutive counters. One that is no client's command is empty. */
    record Propose(long epoch, long firstCounter, List<String> commands) implements Summary.FromLeader {
        public Propose {
            commands = Required.list(commands, "commands");
        }

        @Override
        public long term() {
            return epoch;
        }
    }

    /** The sender holds the history of this epoch's leader up to this counter. */
    record Ack(long epoch, long counter) implements Summary {}

    /** Both epochs are on disk. */
    record StoreEpochs(long acceptedEpoch, long currentEpoch) implements Write {}

    /** From {@code index} on, the history on disk consists of these transactions. No entries truncate it. */
    record StoreHistory(long index, List<Entry> entries) implements Write {
        public StoreHistory {
            entries = Required.list(entries, "entries");
        }
    }

    /** A snapshot on disk replaces the history up to this zxid. Later transactions stay until they are truncated. */
    record StoreSnapshot(long lastEpoch, long lastCounter) implements Write {}
}
