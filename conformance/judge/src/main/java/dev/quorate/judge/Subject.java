package dev.quorate.judge;

import dev.quorate.harness.search.Watchdog;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Traits;

/**
 * The implementation that is judged, and the watchdog over its calls.
 *
 * @param recoveryTicks how long the cluster may take to recover when the faults have ended
 */
record Subject(Adapter.Factory factory, Traits traits, Watchdog<JudgedRun> watchdog, int recoveryTicks) {
    Subject(Adapter.Factory factory, Traits traits, Watchdog<JudgedRun> watchdog) {
        this(factory, traits, watchdog, Recovery.TICKS);
    }

    Subject with(Traits other) {
        return new Subject(factory, other, watchdog, recoveryTicks);
    }

    Subject recoveringWithin(int ticks) {
        return new Subject(factory, traits, watchdog, ticks);
    }
}
