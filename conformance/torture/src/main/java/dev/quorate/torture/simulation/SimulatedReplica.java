package dev.quorate.torture.simulation;

import dev.quorate.conformance.simulation.Agenda;
import dev.quorate.conformance.simulation.Statistics;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.disk.DiskException;
import dev.quorate.server.disk.DiskFullException;
import dev.quorate.server.disk.FolderIdentity;
import dev.quorate.server.disk.Options;
import dev.quorate.server.disk.Storage;
import dev.quorate.server.machine.EtcdMachine;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Configuration;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.snapshot.Pace;
import dev.quorate.server.snapshot.SnapshotStore;
import dev.quorate.torture.tracing.TracedProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** A replica in a {@link ClusterSimulation}, with a disk of its own. It can crash and start again. */
final class SimulatedReplica {
    private static final Path FOLDER = Path.of("/data");

    private final NodeId id;
    private final TracedProtocol protocol;
    private final Agenda agenda;
    private final SplittableRandom random;
    private final Statistics statistics;
    private FaultyDisk disk;
    private final AppliedState.Listener<State, Object> listener;
    private final Replica.Network network;
    private final Replica.Options options;

    private Optional<Replica<?, ?, ?>> replica = Optional.empty();
    private AppliedState<State, Executed<Submission, Answer>> machine;

    /** The number of starts. Tasks that an earlier life has scheduled are ignored. */
    private int life;

    /** The time of the next turn. */
    private long due = Long.MAX_VALUE;

    /** How far the clock is ahead. */
    private long ahead;

    private boolean paused;
    private long pausedAt;

    /** Whether the disk is lost, and the replica must not start before it is replaced. */
    private boolean lost;

    /** The term in which the replica begins with an empty disk. */
    private OptionalLong replacement = OptionalLong.empty();

    /** The tasks that became due while the replica was paused. */
    private final List<Runnable> held = new ArrayList<>();

    SimulatedReplica(
            NodeId id,
            TracedProtocol protocol,
            Agenda agenda,
            SplittableRandom random,
            Statistics statistics,
            AppliedState.Listener<State, Object> listener,
            Replica.Network network,
            Replica.Options options) {
        this.id = id;
        this.protocol = protocol;
        this.agenda = agenda;
        this.random = random;
        this.statistics = statistics;
        this.listener = listener;
        this.network = network;
        this.options = options;
        disk = new FaultyDisk(random.nextLong());
    }

    boolean isUp() {
        return replica.isPresent();
    }

    /** The applied state, while the replica runs. */
    AppliedState<State, Executed<Submission, Answer>> machine() {
        return machine;
    }

    ReplicaStatus status() {
        return replica.orElseThrow().status();
    }

    /** Puts an input into the mailbox. It is lost if the replica is down. */
    void give(Input input) {
        replica.ifPresent(up -> {
            if (up.mailbox().offer(input)) {
                turnIn(random.nextLong(1, 200));
            } else {
                statistics.count("inputs refused");
            }
        });
    }

    /** The members as this replica knows them. Empty if it is down, or the protocol cannot change them. */
    Optional<Configuration> configuration() {
        return replica.flatMap(Replica::configuration);
    }

    /** Whether the replica runs, and fully takes the place of one that had lost its disk. */
    boolean hasRecovered() {
        return isUp() && !replica.get().isRecovering();
    }

    /**
     * Whether the replica has handled every input that it has now. The result is valid later, too.
     */
    BooleanSupplier handled() {
        int now = life;
        boolean[] done = {!isUp()};
        give(new Input.Task(() -> done[0] = true));
        return () -> done[0] || life != now;
    }

    /** Ends the replica, and destroys its disk. */
    void loseDisk() {
        statistics.count("disks lost");
        if (isUp()) {
            down();
        }
        disk = new FaultyDisk(random.nextLong());
        lost = true;
    }

    /** Lets a replica start that has lost its disk. */
    void replace(long term) {
        lost = false;
        replacement = OptionalLong.of(term);
        start();
    }

    void start() {
        if (isUp() || lost) {
            return;
        }
        disk.boot();
        life++;
        paused = false;
        held.clear();
        try {
            machine = new AppliedState<>(new EtcdMachine(), listener);
            Storage storage = open();
            if (replacement.isPresent() && storage.recovered().last() == 0) {
                protocol.replace(id, storage, random, replacement.getAsLong());
                storage.close();
                storage = open();
            }
            replica = Optional.of(protocol.replica(
                    id,
                    storage,
                    SnapshotStore.open(disk, FOLDER, Pace.UNLIMITED),
                    machine,
                    network,
                    this::inBackground,
                    random,
                    options));
            turnIn(0);
        } catch (Crash e) {
            down();
        } catch (DiskFullException e) {
            startAgain("starts on a full disk");
        } catch (DiskException e) {
            if (!(e.getCause() instanceof IOException)) {
                // The replica refuses its data, although the disk has kept its promises. This is a bug.
                throw e;
            }
            startAgain("starts on a failing disk");
        }
    }

    private Storage open() {
        return Storage.open(
                disk,
                FOLDER,
                new FolderIdentity("simulation", id.name(), protocol.name()),
                new Options(1 << 16, 1 << 14, 1 << 24, random::nextLong));
    }

    private void startAgain(String why) {
        statistics.count(why);
        disk.crash(DiskFault.KILL);
        agenda.in(random.nextLong(1, 100_000), this::start);
    }

    /** Crashes the replica, at once or in one of the next steps of its disk. */
    void crash(DiskFault fault, int steps) {
        if (!isUp()) {
            return;
        }
        if (steps > 0) {
            disk.plan(disk.steps() + steps, fault);
        } else {
            disk.crash(fault);
            down();
        }
    }

    void limitDisk(long more) {
        disk.limitTo(more == Long.MAX_VALUE ? more : disk.usedBytes() + more);
    }

    /** Moves the clock forward, as on a machine that has slept. */
    void jump(long micros) {
        statistics.count("clock jumps");
        ahead += micros;
        replica.ifPresent(up -> turnIn(0));
    }

    /** Stops the process, as with SIGSTOP. Its mailbox fills. */
    void pause() {
        statistics.count("pauses");
        pausedAt = paused ? pausedAt : agenda.now();
        paused = true;
    }

    /** How long the process has been stopped; 0 if it runs. */
    long pausedFor() {
        return paused ? agenda.now() - pausedAt : 0;
    }

    /** Continues with everything that waits. */
    void resume() {
        paused = false;
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(Runnable::run);
    }

    private void down() {
        statistics.count("crashes");
        replica = Optional.empty();
        due = Long.MAX_VALUE;
        life++;
    }

    private void turnIn(long micros) {
        long time = agenda.now() + micros;
        if (time < due) {
            due = time;
            inLife(micros, () -> {
                if (due == time) {
                    due = Long.MAX_VALUE;
                    turn();
                }
            });
        }
    }

    private void turn() {
        try {
            statistics.count("turns");
            long now = agenda.now() + ahead;
            long next = replica.orElseThrow().turn(now);
            if (next != Long.MAX_VALUE) {
                // A turn takes some time itself.
                turnIn(Math.max(next - now, random.nextLong(1, 300)));
            }
        } catch (Crash e) {
            down();
        } catch (DiskException e) {
            // A failing disk ends the process. The next life starts with the data that is left.
            statistics.count("disks that failed");
            disk.crash(DiskFault.KILL);
            down();
        }
    }

    private void inBackground(Runnable task) {
        inLife(random.nextLong(1, 50_000), () -> {
            task.run();
            turnIn(random.nextLong(1, 200));
        });
    }

    private void inLife(long micros, Runnable task) {
        int now = life;
        agenda.in(micros, () -> run(now, task));
    }

    private void run(int planned, Runnable task) {
        if (life != planned) {
            return;
        } else if (paused) {
            held.add(() -> run(planned, task));
            return;
        }
        try {
            task.run();
        } catch (Crash e) {
            down();
        }
    }
}
