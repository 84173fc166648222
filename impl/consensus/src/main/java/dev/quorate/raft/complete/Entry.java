package dev.quorate.raft.complete;

import dev.quorate.core.Command;

/** A log entry. {@code term} is the term of the leader that appended it. */
public sealed interface Entry {
    long term();

    /** A client's command. */
    record Client(long term, Command command) implements Entry {}

    /** An empty entry, which a new leader appends first so that it can commit earlier entries (thesis, section 6.4). */
    record NoOp(long term) implements Entry {}

    /** A new configuration, in force from this entry on (thesis, section 4.1). */
    record Change(long term, Configuration configuration) implements Entry {}
}
