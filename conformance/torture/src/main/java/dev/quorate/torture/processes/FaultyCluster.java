package dev.quorate.torture.processes;

import dev.quorate.server.api.Addresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A cluster of processes that serve clients of another system, and that are killed, suspended, cut off and replaced. */
public final class FaultyCluster implements AutoCloseable {
    private static final long LOOK_MILLIS = 100;

    private final ServerCluster cluster;
    private final LeaderWatch leaders;
    private final Operator operator;
    private final Nemesis nemesis;

    /**
     * Starts a cluster, without faults.
     *
     * @param clients the option of {@code quorate serve} that takes the port for the clients, such as --zookeeper
     * @param folder an empty folder for data and logs
     * @param classPath the class path of the servers
     * @param answered how many requests the cluster has answered. Faults wait for answers.
     */
    public FaultyCluster(
            int size, String protocol, String clients, long seed, Path folder, String classPath, LongSupplier answered)
            throws IOException {
        cluster = new ServerCluster(size, protocol, folder, classPath, 0, clients);
        leaders = new LeaderWatch(cluster);
        operator = new Operator(cluster, leaders, protocol.equals("raft"), Optional.empty());
        nemesis = new Nemesis(cluster, new FaultSchedule(seed), leaders, answered, (what, where) -> {}, operator);
        cluster.restore();
    }

    /** Host and port of each server. */
    public List<String> addresses() {
        return cluster.endpoints().stream().map(Addresses::text).toList();
    }

    /** Faults happen from now on. */
    public void beginFaults() {
        nemesis.begin();
    }

    /**
     * Ends all faults, and waits until all servers have applied what was committed then. Clients may go on. Returns what is
     * wrong.
     */
    public List<String> endFaults(Duration timeout) throws InterruptedException {
        nemesis.close();
        cluster.restore();
        long end = System.nanoTime() + timeout.toNanos();
        while ((operator.isBusy() || leaders.leader().isEmpty()) && System.nanoTime() < end) {
            Thread.sleep(LOOK_MILLIS);
        }
        long committed = leaders.committed();
        while (!leaders.haveApplied(committed) && System.nanoTime() < end) {
            Thread.sleep(LOOK_MILLIS);
        }
        List<String> problems = new ArrayList<>(cluster.failures());
        nemesis.failure().or(operator::failure).ifPresent(why -> problems.add("could not cause a fault: " + why));
        if (!leaders.haveApplied(committed)) {
            problems.add("a server has not applied entry " + committed + " " + timeout.toSeconds()
                    + " s after the last fault: " + leaders.describe());
        }
        problems.addAll(Health.problems(cluster));
        return problems;
    }

    /** How many faults there were so far. */
    public int faultCount() {
        return nemesis.kills.get()
                + nemesis.suspensions.get()
                + nemesis.cuts.get()
                + nemesis.lostDisks.get()
                + nemesis.removals.get();
    }

    /** The numbers of faults. */
    public String faults() {
        return "%s kills, %s stops, %s cuts, %s lost disks, %s removals"
                .formatted(nemesis.kills, nemesis.suspensions, nemesis.cuts, nemesis.lostDisks, nemesis.removals);
    }

    @Override
    public void close() {
        nemesis.close();
        operator.close();
        leaders.close();
        cluster.close();
    }
}
