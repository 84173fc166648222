package dev.quorate.harness.simulation;

import dev.quorate.histories.Consistency;
import java.util.Locale;
import java.util.Optional;

/** How clients read from a replicated store. This determines the consistency that they can expect. */
public enum ReadMode {
    /** As a command in the log. */
    LOG("through the log", Consistency.LINEARIZABLE),

    /** From the leader's copy, after a quorum has confirmed that it is still the leader (Raft's ReadIndex). */
    QUORUM("from the leader's copy, after a quorum has confirmed the leader", Consistency.LINEARIZABLE),

    /** From the leader's copy while it holds a lease; otherwise like {@link #QUORUM}. */
    LEASE("from the leader's copy, while it holds a lease", Consistency.LINEARIZABLE),

    /** From any node's copy, after it has applied a write of the same client. */
    BEHIND_WRITE("from any node's copy, after it has applied a write of the same client", Consistency.LINEARIZABLE),

    /** From any node's copy, after it has caught up with its leader (ZooKeeper's {@code sync}). */
    SYNC("from any node's copy, after it has caught up with its leader", Consistency.SEQUENTIAL),

    /** From any node's copy, unless the client has already seen a newer version (ZooKeeper's sessions). */
    LOCAL("from any node's copy, unless the client has seen a newer version", Consistency.SEQUENTIAL),

    /** From any node's copy, however old it is. */
    ANY("from any node's copy, however old it is");

    private final String meaning;
    private final Optional<Consistency> promised;

    ReadMode(String meaning) {
        this.meaning = meaning;
        promised = Optional.empty();
    }

    ReadMode(String meaning, Consistency promised) {
        this.meaning = meaning;
        this.promised = Optional.of(promised);
    }

    /** The name on the command line. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The description for the help text. */
    public String meaning() {
        return meaning;
    }

    /** The consistency that clients can expect, if there is any. */
    public Optional<Consistency> promised() {
        return promised;
    }
}
