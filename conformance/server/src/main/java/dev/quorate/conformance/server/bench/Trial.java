package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.bench.Workload.Place;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One system in one round: its servers, which begin with empty data folders, and the process of its clients. */
final class Trial implements AutoCloseable {

    /** Enough to write ten million keys. */
    private static final Duration TIMEOUT = Duration.ofHours(3);

    final Processes servers;

    private final Contender contender;
    private final Bench.Options options;
    private final ChildProcess load;
    private int asked;

    /** Prepares the processes. None runs yet. */
    Trial(Contender contender, Bench.Options options, Path folder) throws IOException {
        this.contender = contender;
        this.options = options;
        servers = new Processes(contender.program().get(), LocalServer.onFreePorts(contender.size(), folder));
        List<String> arguments = new ArrayList<>(List.of(
                contender.client().target(), String.valueOf(options.keys()), String.valueOf(options.valueBytes())));
        servers.servers()
                .forEach(server ->
                        arguments.add("127.0.0.1:" + contender.client().port().applyAsInt(server)));
        load = new ChildProcess(
                "the load",
                ChildProcess.java(Contenders.HEAP, contender.client().classPath(), LoadMain.class.getName(), arguments),
                folder.resolve("load.log"));
    }

    /** Starts the processes, and runs all kinds of requests that will be measured until the JVMs have compiled them. */
    void start() {
        servers.startAll();
        load.start();
        double reads = options.workloads().stream()
                .mapToInt(Workload::readPercent)
                .average()
                .orElseThrow();
        rehearse(new Workload((int) reads, LoadMain.FILLERS, 0), options.runIn());
        // A JVM throws compiled code away when a new load takes other branches. That must not happen in a measurement.
        workloads().forEach(workload -> rehearse(workload, options.warmUp()));
    }

    /** The workloads that this system can run. */
    List<Workload> workloads() {
        return options.workloads().stream()
                .filter(workload -> workload.at() != Place.FOLLOWER || contender.servesAtFollowers())
                .toList();
    }

    private void rehearse(Workload workload, Duration time) {
        begin(workload, time);
        ask("measure");
        ask("stop");
    }

    /** Measures a workload. */
    Level measure(Workload workload) {
        return measure(workload, () -> {});
    }

    /** Measures a workload while something happens. If that takes longer than the window, so does the measurement. */
    Level measure(Workload workload, Runnable meanwhile) {
        begin(workload, options.warmUp());
        Meters before = Meters.read(servers, load, contender.fsyncs());
        ask("measure");
        long start = System.nanoTime();
        meanwhile.run();
        letRun(options.window().minusNanos(System.nanoTime() - start));
        Meters rates = Meters.read(servers, load, contender.fsyncs()).since(before);
        Level level = Level.of(ask("stop"));
        return level.with(Column.SERVER_MICROS, rates.serverCpu() * 1e6 / level.get(Column.PER_SECOND))
                .with(Column.CLIENT_MICROS, rates.clientCpu() * 1e6 / level.get(Column.PER_SECOND))
                .with(Column.FSYNCS_PER_SECOND, rates.fsyncs())
                .with(Column.FLUSHES_PER_SECOND, rates.flushes());
    }

    private void begin(Workload workload, Duration warmUp) {
        int server = workload.at() == Place.ALL || !contender.servesAtFollowers()
                ? LoadMain.ALL_SERVERS
                : servers.awaitServer(workload.at() == Place.LEADER ? Role.LEADER : Role.FOLLOWER);
        ask(workload.readPercent() + " " + workload.clients() + " " + workload.rate() + " " + server);
        letRun(warmUp);
    }

    private void letRun(Duration time) {
        servers.within(time, () -> !load.isRunning());
    }

    /** Sends a line to the clients, and returns their answer. Fails if a process has ended. */
    private String ask(String line) {
        load.tell(line);
        servers.await("the clients answer", TIMEOUT, () -> answers().size() > asked || !load.isRunning());
        if (!load.isRunning()) {
            throw Await.failure(load.failure().orElse("the load was stopped"));
        }
        return answers().get(asked++).substring(LoadMain.ANSWER.length());
    }

    private List<String> answers() {
        return load.printed().stream()
                .filter(line -> line.startsWith(LoadMain.ANSWER))
                .toList();
    }

    @Override
    public void close() {
        load.close();
        servers.close();
    }
}
