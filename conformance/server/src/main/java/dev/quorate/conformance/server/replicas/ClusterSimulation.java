package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.conformance.server.replicas.SimulatedClient.Workload;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.check.HistoryVerdicts;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Statistics;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.Models;
import dev.quorate.histories.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Simulates a cluster of whole servers with their clients, in one thread and in virtual time. Only sockets, clocks and disks
 * are replaced. Everything follows from the seed.
 *
 * <p>A run has three parts. First, faults strike while clients work. Then only a bare majority of the servers is left, and
 * a write must succeed; or a minority stays sick, as {@link ProgressCheck} describes. At last all servers return, and must
 * reach the same state. {@code docs/server-design.md} lists the properties.
 */
public final class ClusterSimulation {
    /** The longest election timeout of a server, in microseconds. */
    static final long ELECTION_TIMEOUT = SECOND;

    private static final long MAX_SETTLING = 60 * SECOND;

    /** How many runs may be spent on shrinking a failure. */
    private static final int MAX_SHRINKS = 200;

    /**
     * The settings of a run.
     *
     * @param seconds the maximum virtual time with faults; a run that has any takes between a quarter and all of it
     */
    public record Options(TracedProtocol protocol, long seed, int seconds, Profile profile) {
        /** A run of the usual length. */
        public Options(TracedProtocol protocol, long seed, Profile profile) {
            this(protocol, seed, 30, profile);
        }
    }

    /**
     * The result of a run.
     *
     * @param failure the violated property, how it was violated, and the faults before that
     * @param isDecided false if the history was too hard to check for linearizability
     * @param progress how long the bare majority took for a write, in microseconds
     */
    public record Result(
            Optional<Failure> failure, boolean isDecided, Statistics statistics, History history, long progress) {
        /** The failure as text. */
        public Optional<String> violation() {
            return failure.map(Failure::toString);
        }

        /** The violated property, without keys and numbers. */
        public Optional<String> property() {
            return violation()
                    .map(text -> text.lines()
                            .findFirst()
                            .orElseThrow()
                            .replaceFirst("^violated +", "")
                            .replaceFirst(" of key \\S+", "")
                            .replaceFirst(":.*", ""));
        }

        /** The number of requests that were answered. */
        public long requests() {
            return statistics.of("reads") + statistics.of("writes");
        }
    }

    private final SplittableRandom random;
    private final Environment environment;
    private final SimulatedCluster cluster;
    private final ClientHistory history = new ClientHistory();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final LockingClients lockers;
    private final WatchingClients watchers;
    private final Faults faults;
    private final long end;
    private final List<Faults.Fault> planned;
    private long progress;

    private ClusterSimulation(Options options) {
        random = new SplittableRandom(options.seed());
        environment = new Environment(Swarm.draw(options.profile(), random.split()), new Statistics());
        long length = options.seconds() * random.nextLong(SECOND / 4, SECOND);
        planned = Faults.plan(environment, length, random.split());
        // If sickness is the only fault, a long time before it would only slow the search down.
        boolean isCalm = planned.isEmpty()
                && Stream.of(Setting.LOSS, Setting.STRAGGLERS, Setting.SLOW_NODES, ServerSettings.RESIZE)
                        .allMatch(fault -> environment.settings.get(fault) == 0);
        end = isCalm && environment.settings.get(ServerSettings.SICK) > 0 ? length / 10 : length;
        cluster = new SimulatedCluster(options.protocol(), environment, random.split());
        lockers = new LockingClients(cluster);
        watchers = new WatchingClients(cluster);
        faults = new Faults(cluster, clients);
    }

    /** Keeps the servers from logging every fault. This has no effect on loggers that exist already. */
    public static void silence() {
        System.setProperty("org.slf4j.simpleLogger.log.dev.quorate.server", "off");
    }

    /** Runs a simulation. */
    public static Result run(Options options) {
        ClusterSimulation simulation = new ClusterSimulation(options);
        return simulation.run(simulation.planned);
    }

    /**
     * Repeats a run that has failed with fewer and fewer faults, as long as the same property is violated (Zeller and
     * Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002). Returns the last one that has failed.
     */
    public static Result shrink(Options options, Result failed) {
        List<Faults.Fault> needed = new ClusterSimulation(options).planned;
        Result smallest = failed;
        int runs = 0;
        for (int size = Integer.highestOneBit(needed.size()); size > 0; size /= 2) {
            for (int to = needed.size(); to > 0 && runs < MAX_SHRINKS; to -= size, runs++) {
                List<Faults.Fault> fewer = new ArrayList<>(needed);
                fewer.subList(Math.max(0, to - size), to).clear();
                Result result = new ClusterSimulation(options).run(fewer);
                if (result.property().equals(failed.property())) {
                    needed = fewer;
                    smallest = result;
                }
            }
        }
        return smallest;
    }

    private Result run(List<Faults.Fault> plan) {
        Optional<Failure> failure;
        boolean isDecided = true;
        try {
            withFaults(plan);
            if (environment.settings.get(ServerSettings.SICK) > 0) {
                withASickMinority();
            } else {
                withABareMajority();
            }
            withAllServers();
            if (environment.settings.get(ServerSettings.LATENCY) > 0) {
                new LatencyCheck(cluster).run(server -> addClient(Workload.ALL, any -> server));
            }
            if (environment.settings.get(ServerSettings.BIT_ROT) > 0
                    && environment.settings.get(ServerSettings.COMPACT_EVERY) > 0
                    && cluster.majority() < cluster.servers.size()) {
                withADamagedSnapshot();
            }
            HistoryReport report =
                    Checker.of(Models.named("key-value").orElseThrow()).check(history.build());
            failure = report.wrong().stream()
                    .findFirst()
                    .map(object -> HistoryVerdicts.failure(object, Consistency.LINEARIZABLE));
            // One short run may have no success. That servers answer at all is the property Progress.
            isDecided = report.verdict() != Verdict.UNKNOWN || report.wrong().isEmpty();
        } catch (Violation e) {
            failure = Optional.of(e.failure());
        } catch (RuntimeException e) {
            failure = Optional.of(Failure.of(Code.thrown(e, this)));
        } finally {
            cluster.servers.forEach(server -> server.life().ifPresent(SimulatedServer.Life::end));
        }
        String clientsOf = cluster.servesZooKeeper ? "ZooKeeper" : "etcd";
        environment.statistics.count("runs with clients of " + clientsOf);
        String when = String.format(
                Locale.ROOT, "at %.3f s of virtual time, with clients of %s", environment.now() / 1e6, clientsOf);
        return new Result(
                failure.map(found -> found.after(faults.story()).when(when)),
                isDecided,
                environment.statistics,
                history.build(),
                progress);
    }

    private void withFaults(List<Faults.Fault> plan) {
        cluster.servers.forEach(SimulatedServer::start);
        for (int i = 0; i < environment.profile().get(Setting.CLIENTS); i++) {
            addClient(
                    i < environment.profile().get(ServerSettings.READERS) ? Workload.READS : Workload.ALL,
                    cluster::anyServer);
        }
        for (int i = 0; i < environment.profile().get(ServerSettings.LOCKERS) && !cluster.servesZooKeeper; i++) {
            lockers.add(random.split());
        }
        for (int i = 0; i < environment.profile().get(ServerSettings.WATCHERS) && !cluster.servesZooKeeper; i++) {
            watchers.add(random.split());
        }
        plan.forEach(fault -> environment.agenda.in(fault.time(), () -> faults.strike(fault)));
        environment.agenda.in(end, faults::stop);
        if (cluster.isResizing) {
            new SimulatedOperator(cluster, end + MAX_SETTLING).resize(faults, end, random.split());
        }
        while (environment.now() < end
                && environment.await(() -> faults.emptied.isPresent(), end - environment.now())) {
            new SimulatedOperator(cluster, end + MAX_SETTLING).replace(faults.emptied.orElseThrow());
            faults.emptied = Optional.empty();
        }
        watchers.stop();
        // A new cluster waits for all its founders, by design.
        if (!environment.await(cluster::hasBegun, MAX_SETTLING)) {
            throw cluster.stuck("Liveness", "one minute after the last fault, the cluster has not begun");
        }
    }

    private SimulatedClient addClient(Workload workload, Function<SplittableRandom, SimulatedServer> servers) {
        SimulatedClient client =
                new SimulatedClient(clients.size(), workload, cluster, servers, history.new Recorder(), random.split());
        clients.add(client);
        return client;
    }

    private void withASickMinority() {
        SickServers servers = serversWithWriters();
        // The faults may have left thousands of writes waiting. Over slow links, they alone would take all the time.
        demandAWrite();
        servers.storeLargeState();
        servers.letTheLeaderCrawl();
        progress = ProgressCheck.check(servers, environment, random.split());
    }

    private SickServers serversWithWriters() {
        List<SimulatedClient> writers = cluster.servers.stream()
                .map(server -> addClient(Workload.ALL, any -> server))
                .toList();
        return new SickServers(cluster, faults, writers, () -> addClient(Workload.ALL, cluster::anyServer));
    }

    /**
     * Each quorum needs a server that lacks the leader's snapshot. So no write can lead to the next snapshot. If the fault
     * lasts, only another leader can help that server, and so nobody is down.
     */
    private void withADamagedSnapshot() {
        cluster.advertised = cluster.servers;
        SickServers servers = serversWithWriters();
        demandAWrite();
        SimulatedServer owner = cluster.leader().orElseThrow(() -> cluster.stuck("LeaderStays", "nobody leads"));
        List<SimulatedServer> others = new ArrayList<>(cluster.servers);
        others.remove(owner);
        servers.fallBehind(others.remove(random.nextInt(others.size())).number);
        boolean lasts = environment.settings.get(ServerSettings.BIT_ROT) > 1;
        owner.damageSnapshots(lasts);
        List<SimulatedServer> down = others.subList(0, lasts ? 0 : cluster.servers.size() - cluster.majority());
        down.forEach(server -> server.switchOff(true));
        faults.tell(
                "damaged snapshots",
                "a bit flips in each snapshot of %s%s"
                        .formatted(owner.id, lasts ? ", also in later ones" : "; down: " + Faults.names(down)));
        demandAWrite();
        withAllServers();
    }

    /** The others go down at the moment at which the faults stop, so they cannot help to clean up. */
    private void withABareMajority() {
        List<SimulatedServer> left = new ArrayList<>(cluster.servers);
        while (left.size() > cluster.majority()) {
            left.remove(random.nextInt(left.size())).switchOff(true);
        }
        faults.tell("bare majorities", "the faults stop, and only " + Faults.names(left) + " run");
        cluster.advertised = left;
        progress = demandAWrite();
    }

    /** Returns how long it has taken. */
    private long demandAWrite() {
        SimulatedClient fresh = addClient(Workload.WRITE_FIRST, cluster::anyServer);
        long start = environment.now();
        if (!environment.await(() -> fresh.writes() > 0, ProgressCheck.TIMEOUTS * ELECTION_TIMEOUT)) {
            throw cluster.stuck(
                    "Progress",
                    "a healthy majority acknowledges no write within %d election timeouts"
                            .formatted(ProgressCheck.TIMEOUTS));
        }
        return environment.now() - start;
    }

    private void withAllServers() {
        cluster.servers.forEach(server -> server.switchOff(false));
        clients.forEach(SimulatedClient::drain);
        lockers.drain();
        long deadline = environment.now() + MAX_SETTLING;
        while (!isSettled()) {
            if (environment.now() > deadline) {
                throw cluster.stuck(
                        "Liveness",
                        "after a minute without faults, the servers differ, a client waits for a lock, or a silent client still has its session");
            }
            environment.await(() -> false, SECOND / 10);
        }
        watchers.awaitAllEvents();
    }

    private boolean isSettled() {
        return clients.stream().allMatch(SimulatedClient::isDone)
                && lockers.isDone()
                && cluster.servers.stream().allMatch(server -> server.life().isPresent())
                && cluster.servers.stream()
                                .map(server -> server.life()
                                        .map(life -> life.parts.machine().summary()))
                                .distinct()
                                .count()
                        == 1;
    }
}
