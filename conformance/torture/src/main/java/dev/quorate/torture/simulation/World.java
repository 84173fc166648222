package dev.quorate.torture.simulation;

import dev.quorate.conformance.simulation.Agenda;
import dev.quorate.conformance.simulation.Profile;
import dev.quorate.conformance.simulation.Profile.Setting;
import dev.quorate.conformance.simulation.Statistics;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** What all parts of one simulated run share. Times are in microseconds of virtual time. */
final class World {
    static final long SECOND = 1_000_000;

    final Agenda agenda = new Agenda();
    final Statistics statistics = new Statistics();

    /** The settings of the run. */
    final Profile settings;

    /** The settings that hold now. When the faults stop, they are those of a calm network. */
    Profile profile;

    /** When a clock has jumped last. */
    long jumpedAt = Long.MIN_VALUE;

    World(Profile profile) {
        settings = profile;
        this.profile = profile;
    }

    long now() {
        return agenda.now();
    }

    /** Whether something happens whose probability is a setting. */
    boolean chance(Setting probability, SplittableRandom random) {
        return random.nextDouble() < profile.get(probability);
    }

    /** A time whose mean is a setting. */
    long about(Setting mean, SplittableRandom random) {
        return 1 + random.nextLong(1 + 2 * profile.micros(mean));
    }

    /** Lets time pass until something is done, or the time is up. Returns whether it is done. */
    boolean await(BooleanSupplier done, long micros) {
        boolean[] isUp = {false};
        agenda.in(micros, () -> isUp[0] = true);
        while (!isUp[0] && !done.getAsBoolean()) {
            agenda.next();
        }
        return done.getAsBoolean();
    }
}
