package dev.quorate.torture.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Reads the counters of servers and of this machine, before and after a measurement.
 *
 * @param servers the process IDs of the servers
 * @param counters for each server a page of metrics, with the name of the metric that counts fsyncs as its fragment; empty
 *     if the servers do not count them
 */
record Meters(List<Long> servers, List<URI> counters) {
    /** Reads nothing but the CPU time of this process. */
    static final Meters NONE = new Meters(List.of(), List.of());

    private static final Path DISKS = Path.of("/proc/diskstats");
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(5);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    /** The columns of /proc/diskstats for a device's name and its flushes (field 16 in the kernel's iostats.rst). */
    private static final int NAME = 2;

    private static final int FLUSHES = 18;

    /** All counters at one time. An unknown one is NaN. */
    record Reading(double seconds, double serverCpu, double clientCpu, double fsyncs, double flushes) {
        /** The growth of each counter per second since an earlier reading. */
        Reading since(Reading earlier) {
            double time = seconds - earlier.seconds;
            return new Reading(
                    time,
                    (serverCpu - earlier.serverCpu) / time,
                    (clientCpu - earlier.clientCpu) / time,
                    (fsyncs - earlier.fsyncs) / time,
                    (flushes - earlier.flushes) / time);
        }
    }

    Reading read() {
        double serverCpu = servers.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .mapToDouble(Meters::cpuSeconds)
                .sum();
        double fsyncs = counters.isEmpty()
                ? Double.NaN
                : counters.stream()
                        .mapToDouble(page -> sum(page, page.getFragment()))
                        .sum();
        return new Reading(System.nanoTime() / 1e9, serverCpu, cpuSeconds(ProcessHandle.current()), fsyncs, flushes());
    }

    private static double cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e9;
    }

    /** The sum of all metrics on a page whose lines start with a text; NaN if there are none. */
    static double sum(URI page, String start) {
        try {
            HttpRequest request =
                    HttpRequest.newBuilder(page).timeout(WAIT_LIMIT).build();
            return HTTP.send(request, HttpResponse.BodyHandlers.ofString())
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(start))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .reduce(Double::sum)
                    .orElse(Double.NaN);
        } catch (IOException e) {
            return Double.NaN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Double.NaN;
        }
    }

    /** The flushes of all disks. Partitions are left out, because their flushes count for their disk already. */
    private static double flushes() {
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
