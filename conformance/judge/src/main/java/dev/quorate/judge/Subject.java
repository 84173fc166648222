package dev.quorate.judge;

import dev.quorate.harness.search.Watchdog;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Traits;
import java.util.function.IntConsumer;

/**
 * The implementation that is judged, and the watchdog over its calls.
 *
 * @param recoveryTicks how long the cluster may take to recover when the faults have ended
 * @param onStep is told how many steps the current run has taken
 */
record Subject(
        Adapter.Factory factory, Traits traits, Watchdog<JudgedRun> watchdog, int recoveryTicks, IntConsumer onStep) {
    Subject(Adapter.Factory factory, Traits traits, Watchdog<JudgedRun> watchdog) {
        this(factory, traits, watchdog, Recovery.TICKS, steps -> {});
    }

    Subject with(Traits other) {
        return new Subject(factory, other, watchdog, recoveryTicks, onStep);
    }

    Subject recoveringWithin(int ticks) {
        return new Subject(factory, traits, watchdog, ticks, onStep);
    }

    Subject telling(IntConsumer listener) {
        return new Subject(factory, traits, watchdog, recoveryTicks, listener);
    }
}
