package dev.quorate.kv;

import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of a replica: the spec's {@code replicas[r]}. It depends only on the commands that were applied, so
 * replicas that have applied the same commands are equal.
 *
 * @param applied the number of commands applied
 * @param registered the number of sessions ever opened
 * @param sessions the sessions that have not expired, by number
 * @param store the key-value store
 */
public record State(long applied, long registered, PSortedMap<Long, Session> sessions, Store store) {
    static final State INITIAL = new State(0, 0, TreePMap.empty(), Store.EMPTY);

    public State {
        check(registered >= 0 && registered <= applied, "each session was opened by a command");
    }

    static void check(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException(what);
        }
    }
}
