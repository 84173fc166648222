package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.replica.ReplicaStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Whole servers, as {@link ProgressCheck} sees them.
 *
 * @param writers one client for each server
 * @param mortals creates the clients that die
 */
record SickServers(
        SimulatedCluster cluster, Faults faults, List<SimulatedClient> writers, Supplier<SimulatedClient> mortals)
        implements ProgressCheck.Subject {
    /** Longer than any run, in microseconds. */
    private static final long FOR_EVER = Long.MAX_VALUE / 2;

    /** The number of bytes that count as one entry towards the next snapshot. */
    private static final int ENTRY_BYTES = 256;

    // The sizes in runs with slow disks. They are a hundredth of real ones, so that a run takes about a second.
    private static final int STATE_BYTES = 2 << 20;
    private static final int VALUE_BYTES = 32 << 10;
    private static final int WRITE_BYTES = 1000;
    private static final int SLOW_BYTES_PER_SECOND = STATE_BYTES / 16;

    private boolean hasSlowDisks() {
        return cluster.environment.settings.get(ServerSettings.SLOW_DISKS) > 0;
    }

    /** Gives slow disks something to write. */
    void storeLargeState() {
        if (hasSlowDisks()) {
            writeValuesUntil(
                    key -> "large" + key,
                    leader -> leader.parts.machine().summary().bytes() >= STATE_BYTES);
        }
    }

    /** Its snapshots do not hang, but take a minute each. The clients write enough for several. */
    void letTheLeaderCrawl() {
        if (cluster.environment.settings.get(ServerSettings.SLOW_DISKS) > 1 && size() > 2) {
            SimulatedServer slow = cluster.leader().orElseThrow();
            tell("a leader's snapshots crawl", slow.id.name() + " leads, and its snapshots crawl");
            slow.life().orElseThrow().background.limitTo(STATE_BYTES / 64);
            long enough = loadDone() + 2 * STATE_BYTES / VALUE_BYTES;
            writeValuesUntil(key -> "load", leader -> loadDone() >= enough);
            slow.repair();
        }
    }

    private void writeValuesUntil(IntFunction<String> keys, Predicate<SimulatedServer.Life> isEnough) {
        BooleanSupplier holds = () ->
                cluster.leader().flatMap(SimulatedServer::life).filter(isEnough).isPresent();
        for (int i = 0; !cluster.environment.await(holds, electionTimeout() / 500); i++) {
            if (i == 60 * 500) {
                throw stuck("Progress", "a healthy majority does not store a few megabytes in 60 election timeouts");
            }
            writers.get(i % size()).loadLong(keys.apply(i), valueBytes());
        }
    }

    private SimulatedServer server(int node) {
        return cluster.servers.get(node);
    }

    @Override
    public int size() {
        return cluster.servers.size();
    }

    @Override
    public long electionTimeout() {
        return ClusterSimulation.ELECTION_TIMEOUT;
    }

    @Override
    public OptionalInt leader() {
        return cluster.leader().stream().mapToInt(server -> server.number).findAny();
    }

    @Override
    public long term(int node) {
        return server(node).life().map(life -> life.status().term()).orElse(0L);
    }

    @Override
    public long applied(int node) {
        return server(node).life().map(life -> life.status().applied()).orElse(0L);
    }

    @Override
    public void write(int node) {
        if (hasSlowDisks()) {
            writers.get(node).loadLong("load", WRITE_BYTES);
        } else {
            writers.get(node).load();
        }
    }

    @Override
    public long writes(int node) {
        return writers.get(node).loadDone();
    }

    @Override
    public int bytesPerWrite() {
        return 100 + (hasSlowDisks() ? WRITE_BYTES : 0);
    }

    @Override
    public Optional<BooleanSupplier> killClient() {
        SimulatedClient mortal = mortals.get();
        if (!cluster.environment.await(mortal::hasSession, ProgressCheck.TIMEOUTS * electionTimeout())) {
            throw stuck("Progress", "a new client of a healthy cluster gets no lease or session");
        }
        mortal.die();
        return Optional.of(mortal::isDone);
    }

    @Override
    public Runnable cut(int from, int to) {
        return cluster.network.link(from, to).cut();
    }

    @Override
    public Runnable switchOff(int node) {
        server(node).switchOff(true);
        return () -> server(node).switchOff(false);
    }

    @Override
    public Map<String, IntFunction<Runnable>> ownFaults() {
        Map<String, IntFunction<Runnable>> own =
                new HashMap<>(Map.of("has a full disk", this::fillDisk, "has a hanging disk", this::hangDisk));
        own.put("cannot write at all", this::refuseWrites);
        // With the limits of a real server, no run is long enough to need a snapshot.
        if (cluster.environment.settings.get(ServerSettings.COMPACT_EVERY) > 0) {
            own.put("has hanging snapshots", this::hangSnapshots);
        }
        return own;
    }

    @Override
    public Runnable pause(int node) {
        return server(node).life().orElseThrow().process.stop();
    }

    @Override
    public Runnable slowDown(int node, SplittableRandom random) {
        SimulatedServer server = server(node);
        if (!server.leads()) {
            fallBehind(node);
            if (random.nextInt(3) == 0) {
                slowDownLoading(server);
            }
        }
        tell("a node has a slow disk", name(node) + " has a slow disk");
        server.life().orElseThrow().background.limitTo(SLOW_BYTES_PER_SECOND);
        return server::repair;
    }

    @Override
    public void fallBehind(int node) {
        tell("a node is far behind", name(node) + " is down until it needs a snapshot");
        long last = server(node).life().orElseThrow().status().lastIndex();
        Runnable restart = switchOff(node);
        writeValuesUntil(key -> "load", leader -> leader.status().snapshotIndex() > last);
        restart.run();
    }

    /** Lets the snapshot arrive at full speed. The server then has the best log, but no state. */
    private void slowDownLoading(SimulatedServer server) {
        cluster.environment.await(server.life().orElseThrow().parts.machine()::isLoading, 3 * electionTimeout());
        tell("a node reads slowly", server.id.name() + " reads its snapshots slowly");
        server.paceReads();
    }

    /** The log has reserved some space. The fault begins when that is used up; short records may then still fit. */
    private Runnable fillDisk(int node) {
        SimulatedServer server = server(node);
        server.limitDisk(0);
        writeUntil(server, server::isOutOfSpace);
        if (server.isOutOfSpace()) {
            cluster.environment.statistics.count("disks out of space");
        }
        return () -> freeDisk(server);
    }

    /** As on a full file system that copies on write: neither reserved nor freed space helps. */
    private Runnable refuseWrites(int node) {
        server(node).refuseWrites();
        return () -> freeDisk(server(node));
    }

    private static void freeDisk(SimulatedServer server) {
        server.repair();
        server.start();
    }

    private Runnable hangDisk(int node) {
        SimulatedServer.Life life = server(node).life().orElseThrow();
        life.diskThread.stall(FOR_EVER, () -> {
            demandWhileHanging(
                    life, 2, "raises no alarm", status -> !status.alarms().isEmpty());
            demandWhileHanging(
                    life,
                    5,
                    "still counts on a leader",
                    status -> status.leader().isEmpty());
        });
        return server(node)::repair;
    }

    private void demandWhileHanging(
            SimulatedServer.Life life, int timeouts, String otherwise, Predicate<ReplicaStatus> holds) {
        life.process.in(timeouts * electionTimeout(), () -> {
            if (life.diskThread.isStalled() && !holds.test(life.status())) {
                throw stuck(
                        "SickSaysSo",
                        "a server whose disk has hung for %d election timeouts %s".formatted(timeouts, otherwise));
            }
        });
    }

    /** The fault begins when the log has grown so long that the server needs the snapshot. */
    private Runnable hangSnapshots(int node) {
        SimulatedServer.Life life = server(node).life().orElseThrow();
        life.background.hang();
        writeUntil(server(node), life.parts.replica()::isImpaired);
        return () -> {
            if (life.parts.replica().isImpaired()) {
                cluster.environment.statistics.count("snapshots that hung");
            }
            server(node).repair();
        };
    }

    /**
     * Writes a lot, for at most 20 election timeouts. Also ends when writes stop while the sick server leads. Otherwise
     * the time until it notices its fault would not count.
     */
    private void writeUntil(SimulatedServer sick, BooleanSupplier holds) {
        for (int i = 0, idle = 0; i < 1000 && idle < 50 && !holds.getAsBoolean(); i++) {
            long before = loadDone();
            writers.forEach(SimulatedClient::load);
            cluster.environment.await(holds, electionTimeout() / 50);
            idle = sick.leads() && loadDone() == before ? idle + 1 : 0;
        }
    }

    /** A sickness may last for ever, but a run is short. So the disks shrink, and clients try to write twice their size. */
    @Override
    public void demandSpace(List<Integer> healthy) {
        tell("runs with small disks", "the disks of the majority are small, and clients write long values");
        List<SimulatedServer> servers = healthy.stream().map(this::server).toList();
        // What they have kept while there was more space must be copied before it can go.
        long least =
                3 * servers.stream().mapToLong(SimulatedServer::usedBytes).max().orElseThrow();
        long writes = 2 * Math.max(least, smallDiskBytes()) / valueBytes();
        for (int i = 0; i < writes; i++) {
            long size = Math.max(least, smallDiskBytes());
            servers.forEach(server -> server.limitDisk(size - server.usedBytes()));
            writers.get(healthy.get(i % healthy.size())).loadLong("load", valueBytes());
            if (cluster.environment.await(
                    () -> servers.stream().anyMatch(SimulatedServer::hasRunOut),
                    ProgressCheck.TIMEOUTS * electionTimeout() / writes)) {
                throw stuck("DisksSuffice", "a healthy server has filled a disk of %,d bytes".formatted(size));
            }
        }
        servers.forEach(server -> server.limitDisk(Long.MAX_VALUE));
    }

    private int valueBytes() {
        return hasSlowDisks() ? VALUE_BYTES : usualLogBytes() / 8;
    }

    private int usualLogBytes() {
        return ENTRY_BYTES * (int) cluster.environment.settings.get(ServerSettings.COMPACT_EVERY);
    }

    /** The size that {@code docs/operations.md} asks for, but with the state for the quota, and with shorter logs. */
    private long smallDiskBytes() {
        long state = cluster.servers.stream()
                .flatMap(server -> server.life().stream())
                .mapToLong(life -> life.parts.machine().summary().bytes())
                .max()
                .orElseThrow();
        return 6 * state + 8L * Math.max(usualLogBytes(), SimulatedServer.SEGMENT_BYTES);
    }

    private long loadDone() {
        return writers.stream().mapToLong(SimulatedClient::loadDone).sum();
    }

    @Override
    public String name(int node) {
        return server(node).id.name();
    }

    @Override
    public void tell(String what, String how) {
        faults.tell(what, how);
    }

    @Override
    public Violation stuck(String property, String meaning) {
        return cluster.stuck(property, meaning);
    }
}
