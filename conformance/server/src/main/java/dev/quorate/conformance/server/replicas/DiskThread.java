package dev.quorate.conformance.server.replicas;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Writes the log of a simulated server. A task has its effect at the end of its time, so a crash before that loses it. */
final class DiskThread implements Executor {
    private final SimulatedProcess process;
    private final LongSupplier usualMicros;
    private Optional<Runnable> stalled = Optional.empty();

    /** How long the next task takes; 0 for the usual time. */
    private long stall;

    private Runnable onStall = () -> {};

    DiskThread(SimulatedProcess process, LongSupplier usualMicros) {
        this.process = process;
        this.usualMicros = usualMicros;
    }

    /** Lets the next task take long, and calls back when it begins. */
    void stall(long micros, Runnable begun) {
        stall = micros;
        onStall = begun;
    }

    boolean isStalled() {
        return stalled.isPresent();
    }

    void repair() {
        stall = 0;
        stalled.ifPresent(task -> process.run(() -> finish(task)));
    }

    @Override
    public void execute(Runnable task) {
        if (stall == 0) {
            process.in(usualMicros.getAsLong(), task);
            return;
        }
        stalled = Optional.of(task);
        process.in(stall, () -> finish(task));
        stall = 0;
        onStall.run();
    }

    private void finish(Runnable task) {
        if (stalled.equals(Optional.of(task))) {
            stalled = Optional.empty();
            task.run();
        }
    }
}
