package dev.quorate.checker.compiler.values;

import java.lang.invoke.VarHandle;

/** Hashes of 64 bits, and caches that are keyed by them. */
public final class Hashes {
    static final long GOLDEN = 0x9E3779B97F4A7C15L;
    private static final long ODD = 0xD6E8FEB86659FD93L;

    private Hashes() {}

    /** A bijection in which each bit of the result depends on all others. */
    public static long stir(long bits) {
        long mixed = (bits ^ (bits >>> 32)) * ODD;
        mixed = (mixed ^ (mixed >>> 32)) * ODD;
        return mixed ^ (mixed >>> 32);
    }

    /** What a part adds to the hash of a sequence of parts. The hash is a sum, so replacing one part is cheap. */
    public static long at(int position, long hash) {
        return stir(hash + (position + 1) * 0xBF58476D1CE4E5B9L);
    }

    /** Adds a value to the key of a cache. The first key is 1. */
    public static long key(long key, int value) {
        long mixed = (Long.rotateLeft(key, 32) + value) * GOLDEN;
        return mixed ^ (mixed >>> 29);
    }

    /**
     * The value under a key, or 0. A cache has two longs for each entry, and a newer entry replaces an older one.
     * Threads share it without a lock: the key is stored mixed with the value, so half an entry matches nothing.
     */
    public static int get(long[] cache, long key) {
        int at = index(cache, key);
        long value = cache[at + 1];
        if ((cache[at] ^ value) != key) {
            return 0;
        }
        VarHandle.acquireFence();
        return (int) value;
    }

    /** Stores a value under a key, and returns it. */
    public static int put(long[] cache, long key, int value) {
        int at = index(cache, key);
        VarHandle.releaseFence();
        cache[at] = key ^ value;
        cache[at + 1] = value;
        return value;
    }

    /** A cache of another length, with those entries that fit. */
    public static long[] resized(long[] cache, int length) {
        long[] other = new long[length];
        for (int at = 0; at < cache.length; at += 2) {
            long value = cache[at + 1];
            if (value != 0) {
                put(other, cache[at] ^ value, (int) value);
            }
        }
        return other;
    }

    private static int index(long[] cache, long key) {
        return (int) (key >>> 36) & (cache.length - 2);
    }
}
