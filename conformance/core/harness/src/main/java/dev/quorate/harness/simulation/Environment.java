package dev.quorate.harness.simulation;

import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.time.Agenda;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * What all parts of one simulated run share, whether it runs cores or whole servers: virtual time, the fault profile,
 * and the statistics. Times are in microseconds.
 */
public final class Environment {
    public static final long SECOND = 1_000_000;

    public final Agenda agenda = new Agenda();
    public final Statistics statistics;

    /** The settings with which the run has begun. */
    public final Profile settings;

    private Profile profile;
    private boolean isCalm;

    public Environment(Profile profile, Statistics statistics) {
        settings = profile;
        this.profile = profile;
        this.statistics = statistics;
    }

    public long now() {
        return agenda.now();
    }

    /** The settings that hold now. */
    public Profile profile() {
        return profile;
    }

    /** Stops the faults: from now on, the settings are those of a calm network. */
    public void calmDown() {
        isCalm = true;
        profile = profile.calmed();
    }

    /** Changes a setting from now on. */
    public void change(Setting setting, double value) {
        profile = profile.with(setting, value);
    }

    public boolean isCalm() {
        return isCalm;
    }

    /** Whether something happens whose probability is a setting. */
    public boolean chance(Setting probability, SplittableRandom random) {
        return random.nextDouble() < profile.get(probability);
    }

    /** A uniformly distributed time whose mean is a setting. */
    public long about(Setting mean, SplittableRandom random) {
        return 1 + random.nextLong(1 + 2 * profile.micros(mean));
    }

    /** An exponentially distributed time whose mean is a setting. */
    long exponential(Setting mean, SplittableRandom random) {
        return Math.round(-profile.micros(mean) * Math.log1p(-random.nextDouble()));
    }

    /** The time until a fault begins or ends. It is never 0, so that time passes between faults. */
    public long faultTime(Setting mean, SplittableRandom random) {
        return Math.max(1, exponential(mean, random));
    }

    /** Lets time pass until something is done, or the time is up. Returns whether it is done. */
    public boolean await(BooleanSupplier done, long micros) {
        boolean[] isUp = {false};
        agenda.in(micros, () -> isUp[0] = true);
        while (!isUp[0] && !done.getAsBoolean()) {
            agenda.next();
        }
        return done.getAsBoolean();
    }
}
