package dev.quorate.course.browser.substitutes;

/**
 * The generator SplitMix64, with the JDK's numbers (G. Steele, D. Lea, C. Flood, "Fast Splittable Pseudorandom Number
 * Generators", OOPSLA 2014).
 */
public final class SplittableRandom {
    private static final long GAMMA = 0x9E3779B97F4A7C15L;

    private long seed;

    public SplittableRandom(long seed) {
        this.seed = seed;
    }

    private int next() {
        seed += GAMMA;
        long mixed = (seed ^ (seed >>> 33)) * 0x62A9D9ED799705F5L;
        return (int) (((mixed ^ (mixed >>> 28)) * 0xCB24D0A5C88C35B3L) >>> 32);
    }

    /** A number from 0 to {@code bound}, exclusive. */
    public int nextInt(int bound) {
        if ((bound & (bound - 1)) == 0) {
            return next() & (bound - 1);
        }
        int number = next() >>> 1;
        // Numbers above the last multiple of the bound would make some results likelier than others.
        while (number - number % bound + bound - 1 < 0) {
            number = next() >>> 1;
        }
        return number % bound;
    }
}
