package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.Metrics;
import dev.quorate.conformance.server.processes.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The counters of servers, clients and this machine at one time. An unknown one is NaN. */
record Meters(double seconds, double serverCpu, double clientCpu, double fsyncs, double flushes) {

    private static final Path DISKS = Path.of("/proc/diskstats");

    /** The columns of /proc/diskstats for a device's name and its flushes (field 16 in the kernel's iostats.rst). */
    private static final int NAME = 2;

    private static final int FLUSHES = 18;

    /**
     * Reads the counters. Those of a server that does not run are 0.
     *
     * @param fsyncs the metric in which the servers count their fsyncs
     */
    static Meters read(Processes servers, ChildProcess clients, Optional<String> fsyncs) {
        return new Meters(
                System.nanoTime() / 1e9,
                servers.running().stream()
                        .map(servers::process)
                        .mapToDouble(Meters::cpuSeconds)
                        .sum(),
                cpuSeconds(clients),
                fsyncs.map(metric -> servers.running().stream()
                                .mapToDouble(i -> Metrics.sum(servers.server(i), metric))
                                .sum())
                        .orElse(Double.NaN),
                diskFlushes());
    }

    /** The growth of each counter per second since an earlier time. */
    Meters since(Meters earlier) {
        double time = seconds - earlier.seconds;
        return new Meters(
                time,
                (serverCpu - earlier.serverCpu) / time,
                (clientCpu - earlier.clientCpu) / time,
                (fsyncs - earlier.fsyncs) / time,
                (flushes - earlier.flushes) / time);
    }

    private static double cpuSeconds(ChildProcess process) {
        Optional<Duration> time = process.pid()
                .flatMap(ProcessHandle::of)
                .flatMap(handle -> handle.info().totalCpuDuration());
        return time.orElse(Duration.ZERO).toNanos() / 1e9;
    }

    /** The flushes of all disks. Partitions are left out, because their flushes count for their disk already. */
    private static double diskFlushes() {
        try {
            return Files.readAllLines(DISKS).stream()
                    .map(line -> line.strip().split("\\s+", -1))
                    .filter(fields -> fields.length > FLUSHES && Files.exists(Path.of("/sys/block", fields[NAME])))
                    .mapToDouble(fields -> Double.parseDouble(fields[FLUSHES]))
                    .sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }
}
