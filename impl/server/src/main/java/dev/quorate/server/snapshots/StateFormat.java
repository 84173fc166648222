package dev.quorate.server.snapshots;

import dev.quorate.server.storage.RecordReader;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.summary.StateSummary;
import java.io.IOException;

/** How the states of a machine are written into snapshots. */
public interface StateFormat<S> {
    /** The size and the digest of a state. This must not take longer if the state is larger. */
    StateSummary summary(S state);

    /** Writes a state as records. Needs no memory for all of them, and writes equal states in the same way. */
    void write(S state, RecordWriter out) throws IOException;

    /**
     * Reads what {@link #write} has written.
     *
     * @param applied the number of commands that have led to the state
     * @throws IllegalArgumentException if the records are malformed
     */
    S read(long applied, RecordReader in) throws IOException;
}
