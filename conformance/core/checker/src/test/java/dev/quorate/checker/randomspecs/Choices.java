package dev.quorate.checker.randomspecs;

import dev.quorate.checker.value.Fingerprint;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The random choices behind a spec. They form a tree, in which each part has random numbers of its own. So one part can
 * be simplified while all others stay as they are. In a simplified part, every choice takes its first option.
 */
final class Choices {
    private final Set<Long> simplified;
    private final List<Long> parts = new ArrayList<>();
    private long random;
    private boolean isSimplified;

    Choices(long seed, Set<Long> simplified) {
        this.simplified = simplified;
        random = Fingerprint.mix(seed);
    }

    /** The parts that can still be simplified. Each one comes before the parts inside it. */
    List<Long> parts() {
        return parts;
    }

    /** Draws a part that can be simplified on its own. */
    <T> T part(Supplier<T> draw) {
        long id = next();
        long outside = random;
        boolean wasSimplified = isSimplified;
        random = id;
        isSimplified |= simplified.contains(id);
        if (!isSimplified) {
            parts.add(id);
        }
        T drawn = draw.get();
        random = outside;
        isSimplified = wasSimplified;
        return drawn;
    }

    /** A number from 0 to {@code bound - 1}. */
    int below(int bound) {
        return part(() -> index(bound));
    }

    /** True with a probability in percent. */
    boolean chance(int percent) {
        return below(100) >= 100 - percent;
    }

    <T> T any(List<T> options) {
        return options.get(below(options.size()));
    }

    String any(String... options) {
        return any(List.of(options));
    }

    /** Draws one of several options. The first is the simplest, and must not lead back to this choice. */
    @SafeVarargs
    final String oneOf(Supplier<String>... options) {
        return part(() -> options[index(options.length)].get());
    }

    /** Draws up to {@code most} things, each with a probability in percent. */
    <T> List<T> some(int most, int percent, Supplier<T> draw) {
        return numbered(most, percent, number -> draw.get());
    }

    /** The same for things with numbers. Each keeps its number if one before it is simplified away. */
    <T> List<T> numbered(int most, int percent, IntFunction<T> draw) {
        List<T> drawn = new ArrayList<>();
        int number = 0;
        for (int i = 0; i < most; i++) {
            int own = number;
            number += part(() -> {
                boolean isDrawn = Math.floorMod(next(), 100) >= 100 - percent;
                if (isDrawn && !isSimplified) {
                    drawn.add(draw.apply(own));
                }
                return isDrawn ? 1 : 0;
            });
        }
        return drawn;
    }

    private int index(int bound) {
        int index = Math.floorMod(next(), bound);
        return isSimplified ? 0 : index;
    }

    private long next() {
        random += 0x9E3779B97F4A7C15L;
        return Fingerprint.mix(random);
    }
}
