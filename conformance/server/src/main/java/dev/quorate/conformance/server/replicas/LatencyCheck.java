package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Get;
import java.util.function.Function;

/**
 * Counts the message delays that each request takes in a healthy cluster. It needs one round trip from the leader to a
 * quorum. At a follower, it needs one more to the leader. Anything longer has waited for a timer, or for a later request.
 */
final class LatencyCheck {
    /** In microseconds: much longer than a turn, and much shorter than the time between two heartbeats. */
    private static final long DELAY = 10_000;

    private static final int REQUESTS = 20;

    private final SimulatedCluster cluster;
    private final Environment environment;
    private int answers;

    LatencyCheck(SimulatedCluster cluster) {
        this.cluster = cluster;
        environment = cluster.environment;
    }

    /** Lets one client after the other use one server, with a new client from {@code clientAt}. */
    void run(Function<SimulatedServer, SimulatedClient> clientAt) {
        environment.change(Setting.DELAY, 0);
        environment.change(Setting.THINK, 15);
        environment.change(Setting.CLIENT_TIMEOUT, 3000);
        cluster.servers.forEach(
                from -> cluster.servers.forEach(to -> cluster.network.link(from.number, to.number).distance = DELAY));
        long recovery = ProgressCheck.TIMEOUTS * ClusterSimulation.ELECTION_TIMEOUT;
        environment.await(() -> false, recovery);
        for (SimulatedServer server : cluster.servers) {
            answers = 0;
            SimulatedClient client = clientAt.apply(server);
            client.onAnswer((operation, micros) -> answered(server, operation, micros));
            if (!environment.await(() -> answers >= REQUESTS, recovery)) {
                throw cluster.stuck("Latency", server.id + " of a healthy cluster answers too few requests");
            }
            client.drain();
        }
    }

    private void answered(SimulatedServer server, Operation operation, long micros) {
        answers++;
        environment.statistics.count("requests timed");
        long delays = Math.round((double) micros / DELAY);
        int needed = server.leads() ? 2 : 4;
        if (delays > needed) {
            throw cluster.stuck(
                    "Latency",
                    "a %s at %s takes %d message delays, and needs %d"
                            .formatted(operation instanceof Get ? "read" : "write", server.id, delays, needed));
        }
    }
}
