package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.values.Group;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Symmetry;
import dev.quorate.checker.compiler.values.Values;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The fingerprints of states, under the model's VIEW and SYMMETRY. They are the same in every run. One thread uses it. */
public final class Identity {
    private final Values values;
    private final int[] shown;
    private final boolean hasView;
    private final @Nullable Symmetry symmetry;

    /** The parts of the last state, and the sum of their hashes. The next one mostly differs in few. */
    private final int[] parts;

    private final long[] hashes;
    private long sum;

    public Identity(Translation model, @Nullable Group group, Values values) {
        this.values = values;
        shown = model.shown();
        hasView = model.has(Root.VIEW);
        parts = new int[hasView ? 1 : shown.length];
        symmetry = group == null ? null : new Symmetry(values, group, parts.length);
        hashes = new long[parts.length];
        values.heap().addCache(() -> Arrays.fill(parts, 0));
    }

    /** The fingerprint of a machine's next state. It is never 0. */
    public long ofNext(Machine machine) {
        if (hasView) {
            set(0, Listing.settled(values, machine.run(Root.VIEW.index())));
        }
        for (int i = 0; i < shown.length; i++) {
            set(i, machine.next(shown[i]));
        }
        long print = symmetry == null ? sum : symmetry.fingerprint(parts);
        return print == 0 ? 1 : print;
    }

    /** The values that the last fingerprint was made of. The array must not be changed. */
    int[] parts() {
        return parts;
    }

    private void set(int index, int value) {
        if (symmetry != null) {
            parts[index] = value;
        } else if (parts[index] != value) {
            parts[index] = value;
            long hash = Hashes.at(index, values.hash(value));
            sum += hash - hashes[index];
            hashes[index] = hash;
        }
    }
}
