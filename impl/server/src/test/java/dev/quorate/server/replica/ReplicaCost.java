package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.server.replica.Replicas.Running;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how many commands per second of CPU time one thread can run through three replicas, without disks or
 * sockets. 256 clients write values of about 1,000 bytes, each after the answer to its last one: first plain words, then
 * JSON, which must not cost more. Not a test: run it by hand, with the number of commands and optionally the names of
 * engines as arguments.
 */
final class ReplicaCost {
    private static final int CLIENTS = 256;
    private static final String PLAIN = "v".repeat(1000);
    private static final String JSON = "{\"name\": \"a b\", \"n\": 1}\n".repeat(40);

    private ReplicaCost() {}

    public static void main(String[] args) {
        int commands = args.length > 0 ? Integer.parseInt(args[0]) : 200_000;
        List<TestAdapters> all = args.length > 1
                ? List.of(args).subList(1, args.length).stream()
                        .map(TestAdapters::valueOf)
                        .toList()
                : List.of(TestAdapters.values());
        for (TestAdapters engines : all) {
            run(engines + " plain", engines, PLAIN, commands);
            run(engines + " JSON", engines, JSON, commands);
        }
    }

    private static void run(String name, TestAdapters engines, String value, int commands) {
        ReplicaOptions options = new ReplicaOptions(4096, 4 << 20, 10_000, 50_000, 5_000, 256 << 10);
        try (Replicas cluster = new Replicas(engines, options, 1)) {
            new Load(cluster, value).run(name, commands);
        }
    }

    private static final class Load {
        private final Replicas cluster;
        private final long[] sequences = new long[CLIENTS];
        private final List<Integer> idle = new ArrayList<>();
        private final String value;
        private int done;

        Load(Replicas cluster, String value) {
            this.cluster = cluster;
            this.value = value;
            for (int client = 0; client < CLIENTS; client++) {
                idle.add(client);
            }
        }

        void run(String name, int commands) {
            Running leader = cluster.leader();
            long start = cpu();
            int parts = 5;
            for (int part = 1; part <= parts; part++) {
                int goal = commands * part / parts;
                int before = done;
                long begun = cpu();
                while (done < goal) {
                    idle.forEach(client -> put(leader, client));
                    idle.clear();
                    if (!cluster.until(() -> !idle.isEmpty(), 20 * Replicas.SECOND)) {
                        throw new AssertionError("no answers after " + done);
                    }
                }
                System.out.printf(
                        "%s: %,d commands, %,.0f a second%n", name, done, (done - before) * 1e9 / (cpu() - begun));
            }
            System.out.printf(
                    "%s: %.1f s, longest turn %.1f ms%n", name, (cpu() - start) / 1e9, cluster.longestTurn() / 1e6);
        }

        /** The thread's CPU time, so that other work on the machine does not matter. */
        private static long cpu() {
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        }

        private void put(Running leader, int client) {
            long sequence = ++sequences[client];
            Command command = cluster.put("k" + client + "-" + sequence % 100, value);
            leader.submit(command, () -> {
                done++;
                idle.add(client);
            });
        }
    }
}
