package dev.quorate.judge;

import dev.quorate.judge.adapter.Traits.Feature;
import java.util.Locale;
import java.util.Optional;

/** What can happen in a run. Scenarios and the line protocol use the same words. */
enum Verb {
    TICK(Argument.NONE, null),

    /** Ticks until the node sends something, or for longer than any election timeout should take. */
    TIMEOUT(Argument.NONE, null),

    DELIVER(Argument.NODE, null),
    PROPOSE(Argument.COMMAND, null),
    READ(Argument.READ, Feature.READS),
    LEASE_READ(Argument.READ, Feature.LEASES),
    RESTART(Argument.NONE, Feature.RESTARTS),
    SNAPSHOT(Argument.NONE, Feature.SNAPSHOTS),
    TRANSFER(Argument.NODE, Feature.TRANSFERS),
    ADD(Argument.NODE, Feature.MEMBERSHIP),
    REMOVE(Argument.NODE, Feature.MEMBERSHIP),

    /** Splits the cluster in two. Only a network with views needs this; others just do not deliver. */
    PARTITION(Argument.NONE, null),

    /** The random faults end, and the cluster must recover; see {@link Ending}. */
    HEAL(Argument.NONE, null),

    /** A node begins with an empty disk. This and the next one are not written in scenarios. */
    START(Argument.NONE, null),
    VIEW(Argument.NONE, null);

    /** What the number after the node means, and how it is written. */
    enum Argument {
        NONE(""),
        NODE("n"),
        COMMAND("c"),
        READ("r");

        final String prefix;

        Argument(String prefix) {
            this.prefix = prefix;
        }
    }

    final Argument argument;
    private final Feature feature;

    Verb(Argument argument, Feature feature) {
        this.argument = argument;
        this.feature = feature;
    }

    /** The feature that an adapter needs for this. */
    Optional<Feature> feature() {
        return Optional.ofNullable(feature);
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
