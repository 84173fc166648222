package dev.quorate.forwarding;

import dev.quorate.core.Command;
import java.util.Set;

/**
 * A log entry that a leader makes by itself. It may be committed long after that leader was deposed, so it takes effect
 * only if {@link Forwarding#isValid} says so.
 */
public sealed interface Decision {
    /** The number of the leader as a {@link View.Keeper}. */
    long keeper();

    /** The leader of a term wants to be the next keeper. */
    record TakeOver(long keeper, long term) implements Decision {}

    /** Ends a silent session, if it still has this stamp. */
    record Expire(long keeper, long session, long stamp) implements Decision {
        /** A client could number its leases so that all these decisions collide. Stamps differ, or are 0 in old logs. */
        @Override
        public int hashCode() {
            return Long.hashCode(stamp == 0 ? session : stamp);
        }
    }

    /** Advances the clock of {@link View.Silences} to this reading. */
    record Checkpoint(long keeper, long clock) implements Decision {}

    /** Ends the silence of sessions. */
    record Renew(long keeper, Set<Long> sessions) implements Decision {}

    /** A command that tidies up, such as one that deletes an unused znode. */
    record Chore(long keeper, Command command) implements Decision {}
}
