package dev.quorate.checker.compiler.values;

import dev.quorate.checker.value.Fingerprint;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * 64 more bits for the fingerprint of a state. They are computed from the content of its values, with other functions
 * than {@link Values#hash}, so two values whose hashes collide are still told apart. One thread uses it.
 *
 * <p>Model values that a SYMMETRY can turn into each other count as one. So no renaming changes this hash, and only the
 * first 64 bits tell {@code <<a, a>>} from {@code <<a, b>>}.
 */
public final class SecondHash {
    private static final int BITS = 17;

    private final Values values;
    private final @Nullable Group group;

    /** Some recent values, and their hashes. A newer one replaces an older one. */
    private final int[] known = new int[1 << BITS];

    private final long[] hashes = new long[1 << BITS];

    public SecondHash(Values values, @Nullable Group group) {
        this.values = values;
        this.group = group;
        values.heap.addCache(() -> Arrays.fill(known, 0));
    }

    /** The hash of a tuple of settled values. */
    public long of(int[] parts) {
        long hash = 0;
        for (int part : parts) {
            hash = Fingerprint.pair(hash, of(part));
        }
        return hash;
    }

    private long of(int value) {
        if (Values.isSmall(value)) {
            return Fingerprint.ofInt(value >> 1);
        }
        int slot = (int) ((value * Hashes.GOLDEN) >>> (Long.SIZE - BITS));
        if (known[slot] != value) {
            hashes[slot] = computed(value);
            known[slot] = value;
        }
        return hashes[slot];
    }

    private long computed(int value) {
        return switch (values.kind(value)) {
            case NUMBER -> Fingerprint.ofInt(Numbers.intOf(values, value));
            case BOOLEAN -> Fingerprint.ofBool(value == Values.TRUE);
            case STRING -> Fingerprint.ofString(values.text(value));
            case MODEL_VALUE -> Fingerprint.ofModelValue(values.text(firstOfFamily(value)));
            case SET -> ofSet(value);
            default -> ofTable(value);
        };
    }

    private int firstOfFamily(int name) {
        return group == null || group.indexOf(name) < 0 ? name : group.names[group.families[group.indexOf(name)]];
    }

    private long ofSet(int set) {
        long sum = 0;
        for (int i = 0; i < values.size(set); i++) {
            sum += Fingerprint.mix(of(values.part(set, i)));
        }
        return Fingerprint.ofSet(sum);
    }

    private long ofTable(int table) {
        int domain = values.part(table, 0);
        long sum = 0;
        for (int i = 1; i < values.size(table); i++) {
            sum += Fingerprint.pair(of(values.part(domain, i - 1)), of(values.part(table, i)));
        }
        return Fingerprint.ofFunction(sum);
    }
}
