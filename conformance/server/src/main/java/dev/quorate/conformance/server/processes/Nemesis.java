package dev.quorate.conformance.server.processes;

import dev.quorate.conformance.server.processes.FaultSchedule.Fault;
import dev.quorate.conformance.server.processes.FaultSchedule.Kind;
import dev.quorate.conformance.server.processes.FaultSchedule.Sequence;
import dev.quorate.conformance.server.processes.Processes.Link;
import dev.quorate.testing.Proxy.Condition;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Harms the servers of a cluster, and the links between them, as a {@link FaultSchedule} says. */
final class Nemesis implements AutoCloseable {
    private static final long LOOK_MILLIS = 20;
    /**
     * A kill waits for this many answers since the last fault. A cluster that never answers breaks no promise. With a large
     * state, all faults do so.
     */
    private static final long ANSWERS = 10;
    /**
     * A kill does not wait longer than this, because the machine may be busy. Nor does any fault wait longer until a server
     * has been replaced. Three servers without one of them cannot bear another fault, and would rarely answer.
     */
    private static final long MAX_WAIT_MILLIS = 5_000;
    /** A server reads and receives at least this much of a large state, even on a busy machine. */
    private static final long BYTES_PER_MILLI = 1_000;

    /** On a full disk, a part of a log segment may still have room. */
    private static final long MAX_FILE = 1L << 20;

    private static final long CLOSE_SECONDS = 30;

    /** How large the state is. If it is not 0, the servers write no traces. */
    final long stateBytes;

    private final Processes cluster;
    private final FaultSchedule schedule;
    private final LeaderWatch leaders;
    private final LongSupplier answered;
    private final BiConsumer<String, String> faults;
    private final Operator operator;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "nemesis");
        thread.setDaemon(true);
        return thread;
    });
    final AtomicInteger kills = new AtomicInteger();
    final AtomicInteger suspensions = new AtomicInteger();
    final AtomicInteger cuts = new AtomicInteger();
    final AtomicInteger lostDisks = new AtomicInteger();
    final AtomicInteger removals = new AtomicInteger();
    final AtomicInteger absences = new AtomicInteger();
    final AtomicInteger fullDisks = new AtomicInteger();
    private volatile Optional<Throwable> failure = Optional.empty();
    private long answeredAtFault;
    private long lastFault = System.nanoTime();

    /**
     * Prepares the faults. None happens yet.
     *
     * @param answered how many requests the cluster has answered
     * @param faults receives each fault, such as {@code kill} and {@code server 1}
     * @param operator replaces, removes and adds servers
     */
    Nemesis(
            Processes cluster,
            long stateBytes,
            FaultSchedule schedule,
            LeaderWatch leaders,
            LongSupplier answered,
            BiConsumer<String, String> faults,
            Operator operator) {
        this.cluster = cluster;
        this.stateBytes = stateBytes;
        this.schedule = schedule;
        this.leaders = leaders;
        this.answered = answered;
        this.faults = faults;
        this.operator = operator;
    }

    void begin() {
        for (Sequence sequence : Sequence.values()) {
            if (isPossible(sequence)) {
                next(sequence);
            }
        }
    }

    private boolean isPossible(Sequence sequence) {
        return switch (sequence) {
            // Two servers need each other to replace one of them.
            case MEMBERS -> cluster.size() > 2;
            // The trace would have no room either.
            case FULL_DISKS -> stateBytes > 0;
            default -> true;
        };
    }

    /** Why a fault could not be caused, if that has happened. */
    Optional<Throwable> failure() {
        return failure;
    }

    private void next(Sequence sequence) {
        Fault fault = schedule.next(sequence);
        after(fault.gapMillis(), () -> begin(sequence, fault));
    }

    private void begin(Sequence sequence, Fault fault) {
        if (mustWait(sequence)) {
            after(LOOK_MILLIS, () -> begin(sequence, fault));
            return;
        }
        answeredAtFault = answered.getAsLong();
        lastFault = System.nanoTime();
        switch (sequence) {
            case KILLS -> kill(fault);
            case SUSPENSIONS -> suspend(target(fault), fault);
            case MEMBERS -> renew(target(fault), fault);
            case FULL_DISKS -> fillDisk(target(fault), fault);
            case CUTS -> cut(target(fault), fault);
        }
    }

    private boolean mustWait(Sequence sequence) {
        if (operator.stopped().isPresent()) {
            return true;
        }
        long waited = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastFault);
        boolean needsAnswers = sequence == Sequence.KILLS || stateBytes > 0;
        boolean isStuck = needsAnswers && answered.getAsLong() < answeredAtFault + ANSWERS;
        return (operator.isBusy() && waited < MAX_WAIT_MILLIS)
                || (isStuck && waited < MAX_WAIT_MILLIS + stateBytes / BYTES_PER_MILLI);
    }

    private int target(Fault fault) {
        int server = fault.server() % cluster.size();
        return fault.hitsLeader() ? leaders.leader().orElse(server) : server;
    }

    private void after(long millis, Runnable task) {
        if (timer.isShutdown()) {
            return;
        }
        ScheduledFuture<?> _ = timer.schedule(
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException e) {
                        failure = Optional.of(failure.orElse(e));
                    }
                },
                millis,
                TimeUnit.MILLISECONDS);
    }

    private boolean isStopped(int server) {
        return operator.stopped().equals(OptionalInt.of(server));
    }

    private void kill(Fault fault) {
        int server = target(fault);
        for (int i = 0; i < cluster.size(); i++) {
            if ((i == server || fault.kind() == Kind.KILL_ALL) && !isStopped(i)) {
                kills.addAndGet(cluster.process(i).kill() ? 1 : 0);
                leaders.killed(i);
                restart(i, fault);
            }
        }
        next(Sequence.KILLS);
    }

    private void restart(int server, Fault fault) {
        faults.accept("kill", name(server));
        after(fault.millis(), () -> {
            if (!isStopped(server)) {
                cluster.process(server).start();
                faults.accept("start", name(server));
            }
        });
    }

    private static String name(int server) {
        return "server " + (server + 1);
    }

    private void suspend(int server, Fault fault) {
        suspensions.addAndGet(cluster.process(server).suspend() ? 1 : 0);
        faults.accept("pause", name(server));
        after(fault.millis(), () -> {
            cluster.process(server).resume();
            faults.accept("resume", name(server));
            next(Sequence.SUSPENSIONS);
        });
    }

    private void renew(int server, Fault fault) {
        Kind kind = operator.isPossible(fault.kind()) ? fault.kind() : Kind.EMPTY_DISK;
        AtomicInteger count = switch (kind) {
            case REMOVE -> removals;
            case FALL_BEHIND -> absences;
            default -> lostDisks;
        };
        count.incrementAndGet();
        faults.accept("start-replacement", name(server));
        operator.renew(server, kind, fault.millis(), () -> {
            faults.accept("stop-replacement", name(server));
            next(Sequence.MEMBERS);
        });
    }

    private void fillDisk(int server, Fault fault) {
        // A server that starts with a full disk ends at once, as it should, and nobody here would start it again.
        boolean full = !operator.renews(server)
                && leaders.status(server).isPresent()
                && limitFiles(server, Optional.of(fault.other() % MAX_FILE));
        fullDisks.addAndGet(full ? 1 : 0);
        faults.accept("start-full-disk", name(server));
        after(fault.millis(), () -> {
            limitFiles(server, Optional.empty());
            faults.accept("stop-full-disk", name(server));
            next(Sequence.FULL_DISKS);
        });
    }

    /**
     * Lets a server write its files only up to a size, until it is started again. For the server, this looks like a full
     * disk. Returns whether it runs, and this system can do so.
     */
    private boolean limitFiles(int server, Optional<Long> bytes) {
        String limit = "--fsize=" + bytes.map(String::valueOf).orElse("unlimited") + ":";
        return cluster.process(server)
                .pid()
                .filter(pid -> ChildProcess.succeeds("prlimit", "--pid", pid.toString(), limit))
                .isPresent();
    }

    private void cut(int server, Fault fault) {
        int size = cluster.size();
        int other = (server + 1 + fault.other() % (size - 1)) % size;
        Predicate<Link> links = switch (fault.kind()) {
            case CUT_ONE_WAY -> Set.of(new Link(server, other))::contains;
            case CUT_BOTH_WAYS -> Set.of(new Link(server, other), new Link(other, server))::contains;
            case CUT_SENDING -> link -> link.from() == server;
            case CUT_RECEIVING -> link -> link.to() == server;
            default -> link -> link.from() == server || link.to() == server;
        };
        cluster.cut(links, fault.stalls() ? Condition.STALLED : Condition.DOWN);
        cuts.incrementAndGet();
        faults.accept("start-partition", name(server));
        after(fault.millis(), () -> {
            cluster.heal();
            faults.accept("stop-partition", name(server));
            next(Sequence.CUTS);
        });
    }

    /** How many faults there were so far, apart from those of a large state. */
    int count() {
        return kills.get() + suspensions.get() + cuts.get() + lostDisks.get() + removals.get();
    }

    /** Ends all faults: repairs links and disks, and resumes or starts the servers. */
    void end() {
        close();
        cluster.heal();
        cluster.running().forEach(server -> limitFiles(server, Optional.empty()));
        cluster.startAll();
    }

    /** Causes no more faults. Call {@link #end} to end those that last. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            if (!timer.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                failure = Optional.of(
                        new IllegalStateException("a fault is still being caused after " + CLOSE_SECONDS + " s"));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
