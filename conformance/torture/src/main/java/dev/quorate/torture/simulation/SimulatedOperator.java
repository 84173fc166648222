package dev.quorate.torture.simulation;

import dev.quorate.conformance.simulation.Agenda;
import dev.quorate.core.NodeId;
import dev.quorate.server.replica.Configuration;
import dev.quorate.server.replica.Configuration.Role;
import dev.quorate.server.replica.Input;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Replaces the replicas of a {@link ClusterSimulation} that have lost their disks, one after the other. It takes the steps
 * of {@code quorate member replace}, and keeps the rules that the servers' membership enforces.
 */
final class SimulatedOperator {
    private static final long LOOK_MICROS = 20_000;

    private final Map<NodeId, SimulatedReplica> replicas;
    private final Agenda agenda;

    /** The replica that is being replaced. */
    private Optional<NodeId> busyWith = Optional.empty();

    SimulatedOperator(Map<NodeId, SimulatedReplica> replicas, Agenda agenda) {
        this.replicas = replicas;
        this.agenda = agenda;
    }

    /** Whether a replica does not fully take part again yet. Then, the others cannot do without one more. */
    boolean isBusy() {
        return busyWith.isPresent();
    }

    /** Destroys the disk of a replica, and replaces it. */
    void loseDisk(NodeId node) {
        busyWith = Optional.of(node);
        replicas.get(node).loseDisk();
        // Messages that the others have received from the old replica must not count for the new one.
        List<BooleanSupplier> handled =
                others(node).stream().map(SimulatedReplica::handled).toList();
        replace(node, handled);
    }

    private void replace(NodeId node, List<BooleanSupplier> handled) {
        OptionalLong term =
                handled.stream().allMatch(BooleanSupplier::getAsBoolean) ? term(node) : OptionalLong.empty();
        if (term.isPresent()) {
            replicas.get(node).replace(term.getAsLong());
            join(node);
        } else {
            agenda.in(LOOK_MICROS, () -> replace(node, handled));
        }
    }

    /** The term in which a new replica may begin. Empty if it may not yet. */
    private OptionalLong term(NodeId node) {
        List<SimulatedReplica> others = others(node);
        if (others.stream().anyMatch(other -> other.configuration().isPresent())) {
            return configure(node, Role.REMOVED)
                    ? OptionalLong.of(leader().orElseThrow().status().term())
                    : OptionalLong.empty();
        }
        return others.stream().allMatch(SimulatedReplica::isUp)
                ? others.stream().mapToLong(other -> other.status().term()).max()
                : OptionalLong.empty();
    }

    private void join(NodeId node) {
        boolean isFixed = leader().filter(one -> one.configuration().isEmpty()).isPresent();
        if (isFixed
                ? replicas.get(node).hasRecovered()
                : configure(node, Role.LEARNER) && configure(node, Role.VOTER)) {
            busyWith = Optional.empty();
        } else {
            agenda.in(LOOK_MICROS, () -> join(node));
        }
    }

    /** Whether a replica has a role, or a higher one. If not, asks the leader for it. */
    private boolean configure(NodeId node, Role role) {
        Optional<SimulatedReplica> leader = leader();
        Optional<Configuration> now = leader.flatMap(SimulatedReplica::configuration);
        if (now.isEmpty() || !now.get().committed()) {
            return false;
        }
        Role has = now.get().role(node);
        if (has == role || (role == Role.LEARNER && has == Role.VOTER)) {
            return true;
        }
        leader.get().give(new Input.Configure(node, role));
        return false;
    }

    private Optional<SimulatedReplica> leader() {
        return replicas.values().stream()
                .filter(replica -> replica.isUp() && replica.status().leads())
                .findFirst();
    }

    private List<SimulatedReplica> others(NodeId node) {
        return replicas.entrySet().stream()
                .filter(each -> !each.getKey().equals(node))
                .map(Map.Entry::getValue)
                .toList();
    }
}
