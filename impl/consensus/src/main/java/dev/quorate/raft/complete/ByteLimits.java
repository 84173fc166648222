package dev.quorate.raft.complete;

import dev.quorate.core.Command;
import java.util.function.ToIntFunction;

/**
 * Limits the bytes that a leader sends to a follower. Read it beside {@code specs/raft/RaftByteLimits.tla}.
 *
 * <p>Suppose that only entries were counted, and that n3 lacks commands of 1 MB. Each heartbeat would carry 32 MB more,
 * until the link's queue overflows. The same entries would be sent again and again, and under load n3 would never catch up.
 *
 * @param size of a command, in the unit of the limits
 * @param batchBytes a message ends with the entry that brings it to this size
 * @param windowBytes no entries are sent while this much is unacknowledged
 */
public record ByteLimits(ToIntFunction<Command> size, int batchBytes, int windowBytes) {
    /** The limits of a server. A character of a command counts as a byte. */
    public static final ByteLimits DEFAULT =
            new ByteLimits(command -> command.name().length(), 1 << 20, 8 << 20);

    /** How many entries from {@code first} to {@code last} it takes to reach a size; one more than all if they do not. */
    private long entriesFor(int bytes, Log log, long first, long last) {
        long sum = 0;
        long index = first;
        for (; index <= last; index++) {
            sum += log.entryAt(index) instanceof Entry.Client client ? size.applyAsInt(client.command()) : 0;
            if (sum >= bytes) {
                break;
            }
        }
        return index - first + 1;
    }

    /** Whether the entries from {@code first} to {@code last} have at least this size. */
    boolean reach(int bytes, Log log, long first, long last) {
        return entriesFor(bytes, log, first, last) <= last - first + 1;
    }

    /** Whether a follower must answer before it gets the entry at {@code next}. */
    boolean isFull(Log log, long match, long next) {
        return reach(windowBytes, log, Math.max(match, log.snapshot().lastIndex()) + 1, next - 1);
    }

    /** Whether all that it lacks up to {@code last} fits in flight. A snapshot may have any size. */
    boolean lacksFewBytes(Log log, long match, long last) {
        return match >= log.snapshot().lastIndex() && !isFull(log, match, last + 1);
    }

    /** How many of {@code most} entries from {@code next} on it gets. */
    long fitting(Log log, long match, long next, long most) {
        return most == 0 || isFull(log, match, next)
                ? 0
                : Math.min(most, entriesFor(batchBytes, log, next, next + most - 1));
    }
}
