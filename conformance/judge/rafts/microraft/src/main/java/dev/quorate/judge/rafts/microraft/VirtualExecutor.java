package dev.quorate.judge.rafts.microraft;

import io.microraft.executor.RaftNodeExecutor;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** A node's thread and its clock. Tasks run, and time passes, only when the owner says so. */
final class VirtualExecutor extends Clock implements RaftNodeExecutor {
    private record Timer(long due, long number, Runnable task) {}

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::number));
    private long timersMade;

    /** Far from 0, which MicroRaft takes for the time of the last heartbeat before it has had one. */
    private long now = 1_000_000;

    /** Runs the tasks that wait now. Those that they submit, such as a flush, wait on: a crash may come first. */
    void runWaiting() {
        for (int count = tasks.size(); count > 0; count--) {
            tasks.remove().run();
        }
    }

    void advance(long millis) {
        long end = now + millis;
        runWaiting();
        while (!timers.isEmpty() && timers.peek().due() <= end) {
            Timer timer = timers.remove();
            now = timer.due();
            tasks.add(timer.task());
            runWaiting();
        }
        now = end;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void submit(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        timers.add(new Timer(now + unit.toMillis(delay), timersMade++, task));
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(now);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("virtual time has no zones");
    }
}
