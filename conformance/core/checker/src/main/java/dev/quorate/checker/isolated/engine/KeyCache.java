package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.value.Fingerprint;
import java.util.Arrays;

/**
 * A set of keys that forgets some of them. A key is a fixed number of integers that are not negative. The whole key is
 * stored and compared, so one is never taken for another.
 */
final class KeyCache {
    private static final int MOST_INTEGERS = 1 << 22;
    private static final int FREE = -1;

    /** The key that {@link #contains} and {@link #add} are about. The caller fills it in. */
    final int[] key;

    private int[] keys;
    private int places;
    private int added;

    KeyCache(int length) {
        // At least one integer is needed to tell a key from a free place.
        key = new int[Math.max(1, length)];
        clear(1 << 8);
    }

    boolean contains() {
        int at = place();
        for (int i = 0; i < key.length; i++) {
            if (keys[at + i] != key[i]) {
                return false;
            }
        }
        return true;
    }

    void add() {
        if (++added > places && 4 * keys.length <= MOST_INTEGERS) {
            clear(4 * places);
        }
        System.arraycopy(key, 0, keys, place(), key.length);
    }

    private int place() {
        long hash = 0;
        for (int number : key) {
            hash = (hash + number) * 0x9E3779B97F4A7C15L;
        }
        return ((int) Fingerprint.mix(hash) & places - 1) * key.length;
    }

    private void clear(int size) {
        places = size;
        added = 0;
        keys = new int[size * key.length];
        Arrays.fill(keys, FREE);
    }
}
