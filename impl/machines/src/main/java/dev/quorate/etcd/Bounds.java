package dev.quorate.etcd;

/** The smallest and the largest revision that a key may have. 0 means no limit. */
public record Bounds(long min, long max) {
    public static final Bounds NONE = new Bounds(0, 0);

    boolean contain(long revision) {
        return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
}
