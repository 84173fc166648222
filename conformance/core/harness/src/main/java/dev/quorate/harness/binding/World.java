package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.harness.binding.Simulation.Property;
import java.util.List;
import java.util.function.Predicate;

/**
 * A cluster to simulate.
 *
 * @param binding the types of the protocol
 * @param nodes the nodes, in order
 * @param protocol the code that the nodes run
 * @param simulation the timers, clients and properties
 */
public record World<S, E, M, G>(
        Binding<S, E, M> binding, List<NodeId> nodes, Protocol<S, E, M> protocol, Simulation<S, E, G> simulation) {
    /** The same cluster, in which only the properties with some names are checked. */
    public World<S, E, M, G> checkingOnly(Predicate<String> names) {
        List<Property<S, E, G>> chosen = simulation.properties().stream()
                .map(each -> new Property<S, E, G>(
                        each.names().stream().filter(names).toList(),
                        each.ofStep(),
                        step -> each.broken().apply(step).filter(names)))
                .toList();
        return new World<>(binding, nodes, protocol, simulation.checkingOnly(chosen));
    }
}
