package dev.quorate.conformance.server.processes;

import dev.quorate.checker.model.Folders;
import dev.quorate.conformance.server.processes.FaultSchedule.Kind;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Stops servers for longer, and gives them new disks as a person would: runs {@code quorate admin} until it succeeds. Then
 * waits until the server has all data again. Before that, no other disk may be lost.
 */
final class Operator implements AutoCloseable {
    private static final long LOOK_MILLIS = 100;

    private final Processes cluster;
    private final QuorateProgram program;
    private final LeaderWatch leaders;
    private final Optional<BulkData> bulkData;
    private volatile OptionalInt renewed = OptionalInt.empty();
    private volatile OptionalInt stopped = OptionalInt.empty();
    private volatile boolean closed;
    private volatile Optional<Throwable> failure = Optional.empty();

    /** @param bulkData replaces a large state, if there is one */
    Operator(Processes cluster, QuorateProgram program, LeaderWatch leaders, Optional<BulkData> bulkData) {
        this.cluster = cluster;
        this.leaders = leaders;
        this.program = program;
        this.bulkData = bulkData;
    }

    /** Whether this cluster can bear this kind of fault. */
    boolean isPossible(Kind kind) {
        return switch (kind) {
            case REMOVE -> program.protocol().equals("raft");
            case FALL_BEHIND -> bulkData.isPresent();
            default -> true;
        };
    }

    /** Why the work was given up, if that has happened. */
    Optional<Throwable> failure() {
        return failure;
    }

    /** Whether a server still lacks data. */
    boolean isBusy() {
        return renewed.isPresent();
    }

    /** Whether this server still lacks data. */
    boolean renews(int server) {
        return renewed.equals(OptionalInt.of(server));
    }

    /** A server that must not be started yet, because it is to fall behind. */
    OptionalInt stopped() {
        return stopped;
    }

    /**
     * Empties the disk of a server or stops it for longer, and lets it take part again, in the background.
     *
     * @param awayMillis how long it is away, if its disk is emptied
     * @param then runs afterwards
     */
    void renew(int server, Kind kind, long awayMillis, Runnable then) {
        renewed = OptionalInt.of(server);
        Thread thread = new Thread(
                () -> {
                    if (kind == Kind.FALL_BEHIND) {
                        fallBehind(server);
                    } else {
                        renew(server, kind == Kind.REMOVE, awayMillis);
                    }
                    awaitData(server);
                    if (!closed) {
                        renewed = OptionalInt.empty();
                        then.run();
                    }
                },
                "operator");
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((where, why) -> failure = Optional.of(why));
        thread.start();
    }

    private void fallBehind(int server) {
        stopped = OptionalInt.of(server);
        cluster.process(server).kill();
        leaders.killed(server);
        bulkData.orElseThrow()
                .replaceMost(() -> !closed && !cluster.process(server).isRunning());
        stopped = OptionalInt.empty();
        cluster.process(server).start();
    }

    private void renew(int server, boolean removes, long awayMillis) {
        if (removes) {
            member("remove", server);
        }
        emptyDisk(server);
        leaders.killed(server);
        Await.sleep(awayMillis);
        cluster.process(server).start();
        member(removes ? "add" : "replace", server);
    }

    /** Kills a server and deletes its data. It cannot start in between. */
    private void emptyDisk(int server) {
        ChildProcess process = cluster.process(server);
        synchronized (process) {
            process.kill();
            try {
                Folders.delete(cluster.server(server).data());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The file for everything that the operator's commands print. */
    Path log() {
        return cluster.server(0).folder().resolve("operator.log");
    }

    private void awaitData(int server) {
        Optional<Long> goal = Optional.empty();
        while (!closed && (goal.isEmpty() || applied(server) < goal.get())) {
            Await.sleep(LOOK_MILLIS);
            goal = goal.or(() -> leaders.leader().flatMap(leaders::status).map(ReplicaStatus::applied));
        }
    }

    /** Runs {@code quorate admin} until it succeeds. */
    private void member(String change, int server) {
        List<String> arguments = new ArrayList<>(List.of("admin", change, "--name", program.name(), "--cluster"));
        arguments.add(cluster.servers().stream()
                .map(one -> "127.0.0.1:" + one.peerPort())
                .collect(Collectors.joining(",")));
        // On a starved machine, loading its classes would use up the usual time of each new process.
        arguments.addAll(List.of("--timeout", "60s", String.valueOf(server + 1)));
        try (ChildProcess command = new ChildProcess(
                "admin " + change,
                ChildProcess.java(ChildProcess.SHORT_LIVED, program.classPath(), QuorateProgram.MAIN, arguments),
                log())) {
            do {
                command.start();
                while (!closed && command.isRunning()) {
                    Await.sleep(LOOK_MILLIS);
                }
            } while (!closed && command.exitStatus() != 0);
        }
    }

    private long applied(int server) {
        return leaders.status(server).map(ReplicaStatus::applied).orElse(0L);
    }

    @Override
    public void close() {
        closed = true;
    }
}
