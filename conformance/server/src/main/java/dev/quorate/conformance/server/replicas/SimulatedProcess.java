package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** One life of a server's process: its clock and its tasks. They wait while it is stopped, and end with it. */
final class SimulatedProcess {
    private final Environment environment;
    private final SplittableRandom random;
    private final Runnable crashed;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isAlive = true;
    private int stops;

    /** How far the clock is ahead. */
    private long ahead;

    /** @param crashed called if the disk ends the process in the middle of a task */
    SimulatedProcess(Environment environment, SplittableRandom random, Runnable crashed) {
        this.environment = environment;
        this.random = random;
        this.crashed = crashed;
    }

    /** The time on its monotonic clock, in microseconds. */
    long now() {
        return environment.now() + ahead;
    }

    /** Moves the clock forward, as on a machine that has slept. */
    void jump(long micros) {
        ahead += micros;
    }

    boolean isAlive() {
        return isAlive;
    }

    boolean isRunning() {
        return isAlive && stops == 0;
    }

    void end() {
        isAlive = false;
    }

    /** Stops all threads, as SIGSTOP does. Returns what continues them. */
    Runnable stop() {
        stops++;
        return () -> {
            stops--;
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(this::run);
        };
    }

    /** Runs a task after the time that it takes to wake a thread. */
    void soon(Runnable task) {
        in(random.nextLong(1, 200), task);
    }

    void in(long micros, Runnable task) {
        environment.agenda.in(micros, () -> run(task));
    }

    /** Runs a task now, or when the process continues. */
    void run(Runnable task) {
        if (isRunning()) {
            try {
                task.run();
            } catch (Crash e) {
                crashed.run();
            }
        } else if (isAlive) {
            waiting.add(task);
        }
    }
}
