package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.core.Scheduler;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import java.util.Map;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** The library's timers, on the clock of the {@link Machine}. */
@SPI(priority = 1)
public final class Timers extends DefaultRaftTimerFactory {
    @Override
    public Timer createTimer(String name) {
        int spread = name.contains("Election") || name.contains("Vote") ? Settings.ELECTION_MILLIS : 1;
        return Partial.of(Timer.class, Map.of("newTimeout", call -> {
            long millis = ((TimeUnit) call[2]).toMillis((long) call[1])
                    + Machine.current().random.nextInt(spread);
            BooleanSupplier cancel = after(millis, () -> fire((TimerTask) call[0]));
            return Partial.of(Timeout.class, Map.of("cancel", none -> cancel.getAsBoolean()));
        }));
    }

    @Override
    public Scheduler createScheduler(int threads, String name) {
        return Partial.of(Scheduler.class, Map.of("schedule", call -> {
            BooleanSupplier cancel = after(((TimeUnit) call[2]).toMillis((long) call[1]), (Runnable) call[0]);
            return Partial.of(ScheduledFuture.class, Map.of("cancel", interrupts -> cancel.getAsBoolean()));
        }));
    }

    /** Runs a task later. The result cancels it, and tells whether that was in time. */
    static BooleanSupplier after(long millis, Runnable task) {
        AtomicBoolean isPending = new AtomicBoolean(true);
        Machine.current().schedule(millis, () -> {
            if (isPending.getAndSet(false)) {
                task.run();
            }
        });
        return () -> isPending.getAndSet(false);
    }

    private static void fire(TimerTask task) {
        try {
            task.run(null);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
