package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Checks that a cluster makes progress while a fault lasts.
 *
 * <p>A majority is healthy, and connected over links that take up to a tenth of the longest election timeout. Each other
 * node may be down, deaf, mute, reachable by only some, paused, unable to write, or slow with snapshots. Clients keep
 * writing. Before that, the majority may have had short faults of its own, beside the sick nodes. Then:
 *
 * <ul>
 *   <li>{@code Progress}: within {@link #TIMEOUTS} election timeouts, writes succeed at every healthy node, and they
 *       keep succeeding. While a node leads that only some can reach, one healthy node is enough.
 *   <li>{@code LeaderStays}: from then on, the majority begins no new term.
 *   <li>{@code SessionsEnd}: the lease or session of a dead client ends, even if no leader runs that long at a stretch.
 *   <li>{@code DisksSuffice}: however much the clients write, the majority needs only the space that its state calls for.
 *   <li>{@code CatchUp}: a node that recovers catches up under load, in a time that depends only on the bytes that it has
 *       missed. The cluster then keeps working if another minority fails.
 * </ul>
 */
final class ProgressCheck {
    /** How many election timeouts a cluster gets to recover. It must then work for just as long. */
    static final int TIMEOUTS = 10;

    /** The longest time between two writes of a cluster that works, in election timeouts. */
    private static final int MAX_GAP = 2;

    /** How many bytes a node must catch up in an election timeout. */
    private static final long CATCH_UP_BYTES = 1 << 20;

    /** The longest delay of a link, in election timeouts. */
    private static final double MAX_DELAY = 0.1;

    /** Each run begins with one of these delays. */
    private static final double[] DELAYS = {0.001, 0.02, MAX_DELAY};

    /** How many writes the clients send in an election timeout, but at least two at each node. Each run draws one. */
    private static final int[] LOADS = {5, 50, 300};

    /** How often the majority has a short fault while the others are sick, at most. */
    private static final int MAX_DISTURBANCES = 3;

    /** The longest of these faults, in election timeouts. It is enough for the others to elect a leader. */
    private static final int LONGEST_DISTURBANCE = 4;

    /** With more entries between two snapshots, no run is long enough to fill a disk. */
    private static final int SHORT_LOG = 2000;

    private static final String BROKEN_LINKS = "has broken links";

    /** A simulated cluster. Nodes are known by their indices. Each fault returns an action that ends it. */
    interface Subject {
        int size();

        /** The longest election timeout, in microseconds. */
        long electionTimeout();

        OptionalInt leader();

        /** The term, ballot or epoch of a node. */
        long term(int node);

        /** The index of the last entry that a node has applied. */
        long applied(int node);

        /** A client of this node sends a write, unless too many of its writes are unanswered. */
        void write(int node);

        /** How many of these writes have succeeded at a node. */
        long writes(int node);

        /** The size of a write in the log, at most. */
        int bytesPerWrite();

        /**
         * Lets a client die that has a lease or session of at most four election timeouts. The result says whether that
         * has ended. It is empty if the nodes keep no sessions.
         */
        Optional<BooleanSupplier> killClient();

        /** Loses all messages in one direction. */
        Runnable cut(int from, int to);

        Runnable switchOff(int node);

        Runnable pause(int node);

        /** The faults that only this kind of node can have, by descriptions such as "has a full disk". */
        Map<String, IntFunction<Runnable>> ownFaults();

        /**
         * Lets a node take more than {@link #TIMEOUTS} election timeouts for each snapshot. A follower first falls so far
         * behind that it needs one. Only for runs with {@link ServerSettings#SLOW_DISKS}.
         */
        default Runnable slowDown(int node, SplittableRandom random) {
            throw new IllegalStateException("these nodes have no disks");
        }

        /** Keeps a node down until it needs a snapshot. Only for runs with small or slow disks. */
        default void fallBehind(int node) {
            throw new IllegalStateException("these nodes have no disks");
        }

        /** Checks {@code DisksSuffice}. Only for runs with {@link ServerSettings#SMALL_DISKS}. */
        default void demandSpace(List<Integer> healthy) {
            throw new IllegalStateException("these nodes have no disks");
        }

        String name(int node);

        /** Adds a line to the story of the run, and counts it under a name. */
        void tell(String what, String how);

        /** A failure that shows the state of each node. */
        Violation stuck(String property, String meaning);
    }

    private final Subject cluster;
    private final Environment environment;
    private final SplittableRandom random;
    private final long timeout;
    private final List<Integer> all;
    private boolean isWriting = true;
    private final Set<Integer> halfConnected = new HashSet<>();

    /** The longest time that the cluster has needed to recover. */
    private long slowest;

    private ProgressCheck(Subject cluster, Environment environment, SplittableRandom random) {
        this.cluster = cluster;
        this.environment = environment;
        this.random = random;
        timeout = cluster.electionTimeout();
        all = IntStream.range(0, cluster.size()).boxed().toList();
    }

    /**
     * Checks a cluster whose other faults have stopped. Afterwards, all nodes are healthy.
     *
     * @return the longest time that the cluster has needed to recover, in microseconds
     * @throws Violation if a property does not hold
     */
    static long check(Subject cluster, Environment environment, SplittableRandom random) {
        ProgressCheck progress = new ProgressCheck(cluster, environment, random);
        progress.run();
        return progress.slowest;
    }

    private void run() {
        delayLinks(DELAYS[random.nextInt(DELAYS.length)]);
        startLoad(Math.max(2 * all.size(), LOADS[random.nextInt(LOADS.length)]));
        demandWrites(all, 1);

        Optional<BooleanSupplier> hasEnded = cluster.killClient();
        List<Integer> sick = minority(all);
        List<Runnable> cures =
                environment.settings.get(ServerSettings.SLOW_DISKS) > 0 ? slowDownAll(sick) : sickenAll(sick);
        for (int left = random.nextInt(MAX_DISTURBANCES + 1); left > 0; left--) {
            demandWrites(without(sick), 1);
            disturb(without(sick));
        }
        demandWrites(without(sick), TIMEOUTS);
        if (hasEnded.isPresent() && !hasEnded.get().getAsBoolean()) {
            throw cluster.stuck("SessionsEnd", "a dead client still has its lease or session");
        }

        if (hasSmallDisks()) {
            delayLinks(DELAYS[0]);
            cluster.demandSpace(without(sick));
        }
        // It is hardest to catch up over slow links with what was written over fast ones.
        delayLinks(MAX_DELAY);
        cluster.tell("recoveries", "all are healthy again");
        cures.forEach(Runnable::run);
        // In half of the runs, the cluster needs the recovered nodes at once.
        List<Integer> down = random.nextBoolean() ? minority(without(sick)) : List.of();
        down.forEach(node -> cluster.tell("crashes at a recovery", cluster.name(node) + " is down"));
        List<Runnable> restarts = down.stream().map(cluster::switchOff).toList();
        demandCatchUp(without(down));
        demandWrites(without(down), MAX_GAP);
        restarts.forEach(Runnable::run);
        if (random.nextInt(4) == 0) {
            demandCatchUp(all);
            cluster.killClient().ifPresent(this::changeLeadersUntil);
            cluster.killClient().ifPresent(this::pauseUntil);
        }
        isWriting = false;
    }

    private boolean hasSmallDisks() {
        double log = environment.settings.get(ServerSettings.COMPACT_EVERY);
        return environment.settings.get(ServerSettings.SMALL_DISKS) > 0 && log > 0 && log <= SHORT_LOG;
    }

    /** Restarts each leader after it has worked for one election timeout. */
    private void changeLeadersUntil(BooleanSupplier hasEnded) {
        for (int leaders = 0; !hasEnded.getAsBoolean(); leaders++) {
            if (leaders == TIMEOUTS) {
                throw cluster.stuck(
                        "SessionsEnd", "a dead client's lease or session has outlived %d leaders".formatted(leaders));
            }
            cluster.leader().ifPresent(leader -> {
                cluster.tell("leaders restarted", cluster.name(leader) + " leads, and restarts");
                cluster.switchOff(leader).run();
            });
            demandWrites(all, 1);
        }
    }

    /** Pauses all nodes again and again, as a host that they share can. None misses the leader, so it stays. */
    private void pauseUntil(BooleanSupplier hasEnded) {
        for (int pauses = 0; !hasEnded.getAsBoolean(); pauses++) {
            if (pauses == TIMEOUTS) {
                throw cluster.stuck(
                        "SessionsEnd", "a dead client's lease or session has outlived %d pauses".formatted(pauses));
            }
            cluster.tell("pauses of all nodes", "all are paused");
            List<Runnable> ends = all.stream().map(cluster::pause).toList();
            environment.await(() -> false, timeout + timeout / 5);
            ends.forEach(Runnable::run);
            demandWrites(all, 1);
        }
    }

    private void delayLinks(double timeouts) {
        double millis = timeouts * timeout / 1000;
        cluster.tell("changes of the delay", "links take up to %s ms".formatted(millis));
        // Actual delays are up to 50% longer than the setting.
        environment.change(Profile.Setting.DELAY, millis / 1.5);
    }

    private void startLoad(int load) {
        environment.change(Profile.Setting.CLIENT_TIMEOUT, MAX_GAP * timeout / 1000.0);
        cluster.tell("runs with a sick minority", "clients send %d writes in an election timeout".formatted(load));
        keepWriting(timeout / load, 0);
    }

    private void keepWriting(long interval, int node) {
        if (isWriting) {
            cluster.write(node);
            environment.agenda.in(interval, () -> keepWriting(interval, (node + 1) % all.size()));
        }
    }

    // The faults.

    /** As many of these nodes as the cluster can do without. Every second time, the leader is the first choice. */
    private List<Integer> minority(List<Integer> candidates) {
        List<Integer> left = new ArrayList<>(candidates);
        List<Integer> chosen = new ArrayList<>();
        while (chosen.size() < (all.size() - 1) / 2) {
            int leader = left.indexOf(cluster.leader().orElse(-1));
            int at = leader >= 0 && random.nextBoolean() ? leader : random.nextInt(left.size());
            chosen.add(left.remove(/* index */ at));
        }
        return chosen;
    }

    private List<Integer> without(List<Integer> nodes) {
        return all.stream().filter(node -> !nodes.contains(node)).toList();
    }

    /** Slow nodes may also have broken links to the others. Any other fault would hide that they are slow. */
    private List<Runnable> slowDownAll(List<Integer> nodes) {
        List<Runnable> cures = new ArrayList<>();
        // The leader comes last, or its fault would begin long before the check does.
        nodes.stream()
                .sorted(Comparator.comparing(node -> node == cluster.leader().orElse(-1)))
                .forEach(node -> cures.add(cluster.slowDown(node, random)));
        nodes.stream()
                .filter(node -> random.nextBoolean())
                .forEach(node -> cures.add(breakLinks(node, without(nodes))));
        return cures;
    }

    private List<Runnable> sickenAll(List<Integer> nodes) {
        if (hasSmallDisks()) {
            // The others keep things for a node that catches up. Its fault begins before or during that.
            nodes.forEach(cluster::fallBehind);
            environment.await(() -> false, random.nextBoolean() ? 0 : random.nextLong(timeout));
        }
        // The links of several nodes can break in many ways, and few of them do harm. So they get more runs.
        boolean onlyLinks = nodes.size() > 1 && random.nextInt(3) == 0;
        return nodes.stream()
                .map(node -> sicken(node, cluster.ownFaults(), onlyLinks))
                .toList();
    }

    /** Suppose that the majority never had a fault. A sick follower would never have to vote, let alone lead. */
    private void disturb(List<Integer> healthy) {
        List<Integer> nodes = minority(healthy);
        List<Runnable> cures =
                nodes.stream().map(node -> sicken(node, Map.of(), false)).toList();
        environment.await(() -> false, random.nextLong(LONGEST_DISTURBANCE * timeout));
        cluster.tell("short faults of the majority", "the majority is healthy again");
        cures.forEach(Runnable::run);
    }

    private Runnable sicken(int node, Map<String, IntFunction<Runnable>> own, boolean onlyLinks) {
        Map<String, IntFunction<Runnable>> faults = new TreeMap<>(own);
        List<Integer> others = without(List.of(node));
        faults.put("is down", cluster::switchOff);
        faults.put("is paused", cluster::pause);
        faults.put("is deaf", sick -> cut(sick, others, () -> true, () -> false));
        faults.put("is mute", sick -> cut(sick, others, () -> false, () -> true));
        faults.put(BROKEN_LINKS, sick -> breakLinks(sick, others));
        String fault = onlyLinks ? BROKEN_LINKS : List.copyOf(faults.keySet()).get(random.nextInt(faults.size()));
        cluster.tell("a node " + fault, cluster.name(node) + " " + fault);
        Runnable cure = faults.get(fault).apply(node);
        return own.containsKey(fault) && random.nextInt(4) == 0
                ? together(List.of(cure, breakLinks(node, others)))
                : cure;
    }

    private Runnable breakLinks(int node, List<Integer> others) {
        halfConnected.add(node);
        return together(
                List.of(cut(node, others, random::nextBoolean, random::nextBoolean), () -> halfConnected.remove(node)));
    }

    private Runnable cut(int node, List<Integer> others, BooleanSupplier inward, BooleanSupplier outward) {
        List<Runnable> repairs = new ArrayList<>();
        for (int other : others) {
            if (inward.getAsBoolean()) {
                repairs.add(cut(other, node));
            }
            if (outward.getAsBoolean()) {
                repairs.add(cut(node, other));
            }
        }
        return together(repairs);
    }

    private static Runnable together(List<Runnable> cures) {
        return () -> cures.forEach(Runnable::run);
    }

    private Runnable cut(int from, int to) {
        cluster.tell("links cut", "messages from %s to %s are lost".formatted(cluster.name(from), cluster.name(to)));
        return cluster.cut(from, to);
    }

    // The demands.

    /** Lets time pass until writes have succeeded for this many election timeouts, in one term and without a gap. */
    private void demandWrites(List<Integer> healthy, int timeouts) {
        long start = environment.now();
        long since = start;
        long term = term(healthy);
        boolean works = false;
        while (!works || environment.now() - since < timeouts * timeout) {
            boolean succeeds = awaitWrites(healthy);
            boolean stays = term(healthy) == term;
            since = works && succeeds && stays ? since : environment.now();
            if (since - start > TIMEOUTS * timeout) {
                String when = "after %d election timeouts, ".formatted(TIMEOUTS);
                throw succeeds && !stays
                        ? cluster.stuck("LeaderStays", when + "a healthy majority still changes its leader")
                        : cluster.stuck("Progress", when + "a node of a healthy majority acknowledges no writes");
            }
            works = succeeds;
            term = term(healthy);
        }
        slowest = Math.max(slowest, since - start);
    }

    private boolean awaitWrites(List<Integer> healthy) {
        long[] before = all.stream().mapToLong(cluster::writes).toArray();
        int needed = halfConnected.contains(cluster.leader().orElse(-1)) ? 1 : healthy.size();
        return environment.await(
                () -> healthy.stream()
                                .filter(node -> cluster.writes(node) > before[node])
                                .count()
                        >= needed,
                MAX_GAP * timeout);
    }

    /** A node has caught up when it has applied all that any node had applied one election timeout earlier. */
    private void demandCatchUp(List<Integer> healthy) {
        long missed = maxApplied(healthy) - minApplied(healthy);
        long allowed = TIMEOUTS * timeout + missed * cluster.bytesPerWrite() / CATCH_UP_BYTES * timeout;
        long start = environment.now();
        while (!reaches(healthy, maxApplied(healthy))) {
            if (environment.now() - start >= allowed) {
                throw cluster.stuck(
                        "CatchUp",
                        "a node that has missed %,d entries still lags behind after %d election timeouts"
                                .formatted(missed, allowed / timeout));
            }
        }
        slowest = Math.max(slowest, environment.now() - start);
    }

    private boolean reaches(List<Integer> nodes, long index) {
        return environment.await(() -> minApplied(nodes) >= index, timeout);
    }

    private long term(List<Integer> nodes) {
        return nodes.stream().mapToLong(cluster::term).max().orElseThrow();
    }

    private long maxApplied(List<Integer> nodes) {
        return nodes.stream().mapToLong(cluster::applied).max().orElseThrow();
    }

    private long minApplied(List<Integer> nodes) {
        return nodes.stream().mapToLong(cluster::applied).min().orElseThrow();
    }
}
