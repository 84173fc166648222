package dev.quorate.conformance.judge.adapter;

import java.util.List;

/**
 * What a Multi-Paxos node reports: the meaning of its messages, and its writes. Anything else that it sends is a
 * {@link Summary.Other}. The line protocol uses the same names.
 *
 * <p>Ballots and slots count from 1. A no-op is an empty command.
 */
public interface MultiPaxosFacts {
    /** Phase 1b: the sender accepts nothing below this ballot any more, in any slot. */
    record Promise(long ballot) implements Summary {}

    /** Phase 2a: a leader proposes commands for consecutive slots. Without commands, it only shows that it leads. */
    record Accept(long ballot, long firstSlot, List<String> commands) implements Summary.FromLeader {
        public Accept {
            commands = Required.list(commands, "commands");
        }

        @Override
        public long term() {
            return ballot;
        }
    }

    /** Phase 2b: the sender has accepted the proposals of this ballot for a range of slots. */
    record Accepted(long ballot, long firstSlot, long lastSlot) implements Summary {}

    /** The promise is on disk. */
    record StorePromise(long ballot) implements Write {}

    /** The proposal is on disk, in place of any other in its slot. Ballot 0 empties the slot. */
    record StoreProposal(long ballot, long slot, String command) implements Write {
        public StoreProposal {
            command = Required.value(command, "command");
        }
    }

    /** A snapshot on disk replaces the slots up to {@code lastSlot}. Later slots stay. */
    record StoreSnapshot(long lastSlot) implements Write {}
}
