package dev.quorate.conformance.server.replicas;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.turns.NodeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The servers of one simulated run, and the network between them. */
final class SimulatedCluster {
    final Environment environment;
    final boolean servesZooKeeper;
    final boolean canTransfer;
    final Agreement agreement = new Agreement();
    final SimulatedNetwork network;
    final List<SimulatedServer> servers = new ArrayList<>();

    /** The servers that clients connect to. */
    List<SimulatedServer> advertised = servers;

    /** How many of the first servers found the cluster. */
    final int founders;

    /** Whether an operator still adds and removes servers. */
    boolean isResizing;

    /** When a clock has jumped last. */
    long jumpedAt = Long.MIN_VALUE;

    SimulatedCluster(TracedProtocol protocol, Environment environment, SplittableRandom random) {
        this.environment = environment;
        servesZooKeeper = environment.chance(ServerSettings.ZOOKEEPER, random);
        canTransfer = protocol.canTransfer();
        network = new SimulatedNetwork(protocol.nodes(), environment, random.split());
        isResizing = environment.settings.get(ServerSettings.RESIZE) > 0 && protocol.canGrow();
        founders = isResizing
                ? random.nextInt(1, protocol.nodes().size())
                : protocol.nodes().size();
        for (int i = 0; i < protocol.nodes().size(); i++) {
            servers.add(new SimulatedServer(
                    i, founders, protocol, servesZooKeeper, environment, network, agreement, random.split()));
        }
    }

    SimulatedServer anyServer(SplittableRandom random) {
        return advertised.get(random.nextInt(advertised.size()));
    }

    /** The server that leads in the highest term. */
    Optional<SimulatedServer> leader() {
        return servers.stream()
                .filter(SimulatedServer::leads)
                .max(Comparator.comparingLong(
                        server -> server.life().orElseThrow().status().term()));
    }

    /** The term of that server; -1 if none leads. */
    long term() {
        return leader().map(server -> server.life().orElseThrow().status().term())
                .orElse(-1L);
    }

    boolean hasBegun() {
        return !isResizing && servers.stream().allMatch(SimulatedServer::hasBegun);
    }

    int majority() {
        return servers.size() / 2 + 1;
    }

    /** Whether some servers are a majority of the voters that any leader has had since a time. */
    boolean isQuorum(List<NodeId> some, long since) {
        return servers.stream().flatMap(server -> server.votersSince(since)).anyMatch(voters -> {
            long among = voters.stream()
                    .map(NodeNames::server)
                    .filter(some::contains)
                    .count();
            return 2 * among > voters.size();
        });
    }

    /** A failure that shows the status of each server. */
    Violation stuck(String property, String meaning) {
        Failure failure = Failure.of(property + ": " + meaning);
        servers.forEach(server ->
                failure.node(server.life().map(SimulatedCluster::describe).orElse(server.id + " is down")));
        return new Violation(property, failure);
    }

    private static String describe(SimulatedServer.Life life) {
        ReplicaStatus status = life.status();
        if (life.ask(new Request.Status()).orElseThrow() instanceof Response.ServerStatus standing
                && !standing.trouble().isEmpty()) {
            return status.node() + ": " + standing.trouble();
        }
        return "%s: term %d, leader %s, snapshot %d, applied %d, committed %d, last %d"
                .formatted(
                        status.node(),
                        status.term(),
                        status.leader().map(NodeId::name).orElse("unknown"),
                        status.snapshotIndex(),
                        status.applied(),
                        status.commitIndex(),
                        status.lastIndex());
    }
}
