package dev.quorate.server.snapshots;

import dev.quorate.core.Command;
import dev.quorate.summary.StateSummary;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a snapshot of a state. A replica keeps the snapshot itself in a file. Its log, and the messages of its protocol,
 * contain only this reference, as a command:
 *
 * <pre>
 *     snapshot 31416 0f3a5c7e9b1d2468
 * </pre>
 *
 * All replicas of a cluster have the same state after the same number of commands. So they also have the same references.
 *
 * @param applied the number of commands that led to the state
 * @param digest the state's {@link StateSummary#digest}
 */
public record SnapshotReference(long applied, long digest) {
    private static final Pattern TEXT = Pattern.compile("snapshot (0|[1-9][0-9]{0,17}) ([0-9a-f]{16})");

    /** The only command of a protocol's snapshot. */
    public Command command() {
        return new Command(String.format(Locale.ROOT, "snapshot %d %016x", applied, digest));
    }

    /**
     * Reads the commands of a protocol's snapshot.
     *
     * @throws IllegalArgumentException if they are not exactly one reference
     */
    public static SnapshotReference parse(List<Command> commands) {
        if (commands.size() == 1) {
            Matcher text = TEXT.matcher(commands.get(0).name());
            if (text.matches()) {
                return new SnapshotReference(Long.parseLong(text.group(1)), Long.parseUnsignedLong(text.group(2), 16));
            }
        }
        throw new IllegalArgumentException(
                "expected one command that refers to a snapshot, found " + commands.size() + " commands");
    }
}
