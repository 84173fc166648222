package dev.quorate.harness.validation;

import dev.quorate.checker.value.Fingerprint;

/**
 * Remembers the last line on which each message is received. Messages are identified by fingerprint, so each one takes
 * 24 to 48 bytes.
 *
 * <p>If two messages have the same fingerprint, one of them may stay in the network for too long, which does no harm.
 * Or it may be removed too early, and the log is then wrongly rejected because the message seems to be missing. For a
 * million messages, the probability of that is 2<sup>-25</sup>.
 */
final class Receipts {
    private long[] keys = new long[1024];
    private int[] lines = new int[1024];
    private int size;

    /** Records that a message is received in this run of the log. The line must come after all previous ones. */
    void put(int run, long message, int line) {
        if (2 * size > keys.length) {
            grow();
        }
        long key = key(run, message);
        int slot = slot(key);
        if (keys[slot] == 0) {
            keys[slot] = key;
            size++;
        }
        lines[slot] = line;
    }

    /** The last line on which the message is received in this run; 0 if there is none. */
    int last(int run, long message) {
        return lines[slot(key(run, message))];
    }

    private static long key(int run, long message) {
        long key = Fingerprint.pair(message, run);
        return key == 0 ? 1 : key;
    }

    private int slot(long key) {
        int slot = (int) key & (keys.length - 1);
        while (keys[slot] != 0 && keys[slot] != key) {
            slot = (slot + 1) & (keys.length - 1);
        }
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldLines = lines;
        keys = new long[2 * oldKeys.length];
        lines = new int[2 * oldKeys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldKeys[i] != 0) {
                int slot = slot(oldKeys[i]);
                keys[slot] = oldKeys[i];
                lines[slot] = oldLines[i];
            }
        }
    }
}
