package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.server.snapshots.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Runs the long tasks of a simulated server, such as snapshots. Usually, each is one step. On a slow disk, virtual time
 * passes within a task, and on a hanging disk, none begins. The log is written as before.
 */
final class BackgroundWork implements Executor, Pace {
    private final SimulatedProcess process;
    private final SplittableRandom random;

    /** The tasks that wait for a disk that hangs; empty if it does not. */
    private Optional<List<Runnable>> hanging = Optional.empty();

    /** The speed of each task; 0 for no limit. */
    private long bytesPerSecond;

    private final List<Coroutine> unfinished = new ArrayList<>();

    BackgroundWork(SimulatedProcess process, SplittableRandom random) {
        this.process = process;
        this.random = random;
    }

    void hang() {
        hanging = hanging.or(() -> Optional.of(new ArrayList<>()));
    }

    void limitTo(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    void repair() {
        List<Runnable> tasks = hanging.orElse(List.of());
        hanging = Optional.empty();
        bytesPerSecond = 0;
        tasks.forEach(this::execute);
    }

    /** Ends the unfinished tasks of a process that has crashed, and their threads. */
    void abandon() {
        List.copyOf(unfinished).forEach(Coroutine::proceed);
    }

    @Override
    public void execute(Runnable task) {
        hanging.ifPresentOrElse(
                tasks -> tasks.add(task), () -> process.in(random.nextLong(1, 50_000), () -> begin(task)));
    }

    private void begin(Runnable task) {
        if (bytesPerSecond == 0) {
            task.run();
        } else {
            new Coroutine(task).begin();
        }
    }

    @Override
    public void take(long bytes) {
        if (bytesPerSecond > 0 && Thread.currentThread() instanceof Coroutine task) {
            task.pause(bytes * SECOND / bytesPerSecond);
        }
    }

    /** A task that can wait. It never runs at the same time as the simulation, so a seed still repeats a run. */
    private final class Coroutine extends Thread {
        private final Runnable task;
        private final Semaphore itsTurn = new Semaphore(0);
        private final Semaphore turnOfSimulation = new Semaphore(0);
        private Optional<RuntimeException> thrown = Optional.empty();

        Coroutine(Runnable task) {
            this.task = task;
            setDaemon(true);
        }

        void begin() {
            unfinished.add(this);
            start();
            proceed();
        }

        /** Returns when the task pauses or ends. */
        void proceed() {
            itsTurn.release();
            turnOfSimulation.acquireUninterruptibly();
            if (thrown.isPresent() && process.isAlive()) {
                throw thrown.get();
            }
        }

        @Override
        public void run() {
            itsTurn.acquireUninterruptibly();
            try {
                task.run();
            } catch (RuntimeException e) {
                thrown = Optional.of(e);
            } catch (Error e) {
                thrown = Optional.of(new IllegalStateException(e));
            } finally {
                unfinished.remove(this);
                turnOfSimulation.release();
            }
        }

        void pause(long micros) {
            process.in(micros, this::proceed);
            turnOfSimulation.release();
            itsTurn.acquireUninterruptibly();
            if (!process.isAlive()) {
                throw new Crash("the process has ended");
            }
        }
    }
}
