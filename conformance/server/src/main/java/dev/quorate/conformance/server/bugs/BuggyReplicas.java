package dev.quorate.conformance.server.bugs;

import dev.quorate.conformance.server.replicas.ClusterSimulation;
import dev.quorate.conformance.server.replicas.ServerProfiles;
import dev.quorate.conformance.server.replicas.ServerSettings;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.suite.bugs.BugFinding;
import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.KnownBug;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs clusters of whole servers with a bug. Their disks fail and lose what was not forced. Bugs that need several
 * threads are found by {@link MailboxRaces}.
 */
public record BuggyReplicas() implements BugSource.AddedLayer {
    /** How many runs look for a bug. */
    private static final int RUNS = 200;

    private static final Pattern RUN = Pattern.compile(", run (\\d+)$");

    /** The protocols of the server, by the names of their specs. Bugs around the protocols name a simulation themselves. */
    private static final Map<String, String> PROTOCOLS = Map.of(
            "raft-complete",
            "raft",
            "multi-paxos-complete",
            "multi-paxos",
            "zab-complete",
            "zab",
            "zookeeper",
            "zab",
            "forwarding",
            "multi-paxos",
            "etcd-locks",
            "raft zookeeper=0 lockers=3");

    @Override
    public String toString() {
        return "replicas";
    }

    @Override
    public String worth() {
        return "It checks what surrounds the protocol: disks, snapshots and timers.";
    }

    @Override
    public boolean applies(KnownBug bug) {
        return bug.family().spec().equals("server")
                || PROTOCOLS.containsKey(bug.family().spec());
    }

    @Override
    public Optional<BugFinding> find(KnownBug bug) {
        return replicas(bug, 1);
    }

    @Override
    public Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        Matcher run = RUN.matcher(known.where());
        return run.find() ? replicas(bug, Integer.parseInt(run.group(1))) : find(bug);
    }

    private Optional<BugFinding> replicas(KnownBug bug, int first) {
        String spec = bug.family().spec();
        String own = bug.about().simulate();
        // A protocol's own simulations are those of its cores. Forwarding has none.
        boolean isOfCores = own.isEmpty() || bug.family().simulate().length > 0;
        String simulation = PROTOCOLS.containsKey(spec) && isOfCores
                ? PROTOCOLS.get(spec)
                : own.isEmpty() ? bug.family().simulate()[0] : own;
        // A recorded run may lie beyond the usual number.
        int seeds = Math.max(first, RUNS);
        ClusterSimulation.silence();
        String[] found = (String[]) bug.call(BuggyReplicas.class, "find", simulation, first, seeds);
        // If the correct code fails in the same run, the bug is not the cause.
        return found.length == 0
                        || ClusterSimulation.run(options(simulation, Integer.parseInt(found[0])))
                                .failure()
                                .isPresent()
                ? Optional.empty()
                : Optional.of(new BugFinding(
                        this,
                        simulation + ", run " + found[0],
                        found[1],
                        found[2].lines().toList()));
    }

    /**
     * Runs clusters until one violates a property. Called in the copy of the code that has the bug.
     *
     * @param simulation the protocol, and the number of servers, profile or settings that the bug needs, such as
     *     {@code raft zookeeper=0}
     * @param first the run to begin with; the earlier ones come last
     * @return the number of the run, the violated property and the explanation; empty if every run passes
     */
    public static String[] find(String simulation, int first, int runs) {
        for (int i = 0; i < runs; i++) {
            int run = 1 + (first - 1 + i) % runs;
            ClusterSimulation.Result result = ClusterSimulation.run(options(simulation, run));
            if (result.failure().isPresent()) {
                return new String[] {
                    String.valueOf(run),
                    result.property().orElseThrow(),
                    result.violation().orElseThrow()
                };
            }
        }
        return new String[0];
    }

    private static ClusterSimulation.Options options(String simulation, int seed) {
        List<String> words = List.of(simulation.split(" ", -1));
        // The slow kinds of runs are only for the bugs that ask for them.
        Profile profile = ServerProfiles.SWARM
                .with(ServerSettings.SICK, 0)
                .with(ServerSettings.RESIZE, 0)
                .with(ServerSettings.LOCKERS, 0)
                .with(ServerSettings.LATENCY, 0)
                .with(ServerSettings.BIT_ROT, 0)
                .with(ServerSettings.WATCHERS, 0);
        int size = 3;
        for (String word : words.subList(1, words.size())) {
            if (Character.isDigit(word.charAt(0))) {
                size = Integer.parseInt(word);
            } else {
                profile = word.contains("=") ? profile.with(word) : ServerProfiles.of(word);
            }
        }
        List<NodeId> nodes = IntStream.rangeClosed(1, size)
                .mapToObj(i -> new NodeId("n" + i))
                .toList();
        return new ClusterSimulation.Options(new TracedProtocol(words.get(0), nodes, Optional.empty()), seed, profile);
    }
}
