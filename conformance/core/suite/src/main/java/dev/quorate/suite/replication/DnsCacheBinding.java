package dev.quorate.suite.replication;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.replication.dnscache.DnsCache;
import dev.quorate.replication.dnscache.Event;
import dev.quorate.replication.dnscache.Message;
import dev.quorate.replication.dnscache.Node;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** {@link DnsCache} and {@code specs/replication/DnsCache.tla}. In a simulation, the first node is the authority. */
public final class DnsCacheBinding extends Binding<Node, Event, Message> {
    public DnsCacheBinding() {
        super("dns-cache", Node.class, Event.class, Message.class, constants -> {
            NodeId authority = authority(constants);
            Set<NodeId> resolvers = new TreeSet<>(constants.role("Resolver"));
            resolvers.remove(authority);
            if (resolvers.isEmpty()) {
                throw new BadInputException("dns-cache needs at least two nodes: the authority and a resolver");
            }
            return new DnsCache(authority, resolvers, ttl(constants));
        });
    }

    private static NodeId authority(Constants constants) {
        return constants.has("Authority")
                ? constants.node("Authority")
                : constants.role("Resolver").iterator().next();
    }

    /** The time to live. If a model does not define it, it is the one of {@code TraceDnsCache.cfg}. */
    private static int ttl(Constants constants) {
        return constants.number("TTL", 5);
    }

    @Override
    public Simulation<Node, Event, ?> simulation(Constants constants) {
        NodeId authority = authority(constants);
        int ttl = ttl(constants);
        return simulated(() -> new DnsCacheTiming(constants.nodes(), authority))
                .serving(new ClientService.Register<>(
                        Event.Read::new, (before, event, after) -> answer(authority, before, event, after), false))
                .ghost(
                        DnsCacheGhost.INITIAL,
                        (ghost, node, before, event, after) -> node.equals(authority) ? ghost.after(after) : ghost)
                .step("ClockMonotonic", (before, event, after) -> after.clock() >= before.clock())
                .step(
                        "WritesAreDurable",
                        (before, event, after) -> event instanceof Event.Write
                                || !event.node().equals(authority)
                                || before.value().equals(after.value()))
                .invariant("Integrity", m -> areCached(m, m.ghost()::contains))
                .invariant("BoundedStaleness", m -> {
                    int now = now(m, authority);
                    return !areTogether(m, now)
                            || areCached(m, value -> m.ghost().age(value, now) <= ttl);
                })
                .invariant("Convergence", m -> {
                    int now = now(m, authority);
                    return !areTogether(m, now)
                            || now - m.ghost().last().since() <= ttl
                            || areCached(m, m.ghost().last().value()::equals);
                })
                .counting("answers from caches", (before, event, after) -> event instanceof Event.AnswerFromCache)
                .counting(
                        "values cached",
                        (before, event, after) -> event instanceof Event.Receive
                                && before.cache().isEmpty()
                                && after.cache().isPresent())
                .counting(
                        "responses that came too late",
                        (before, event, after) ->
                                event instanceof Event.Receive && before.cache().isEmpty() && before.reading());
    }

    private static Optional<ClientService.Answer> answer(NodeId authority, Node before, Event event, Node after) {
        // Resolvers refuse to write, which is no answer.
        if (event instanceof Event.Write && event.node().equals(authority)) {
            return Optional.of(new ClientService.Answer(Optional.empty()));
        }
        return before.reading() && !after.reading() && !(event instanceof Event.Restart)
                ? Optional.of(
                        new ClientService.Answer(after.cache().orElseThrow().value()))
                : Optional.empty();
    }

    private static int now(ClusterStep<Node, Event, DnsCacheGhost> m, NodeId authority) {
        return m.nodes().get(m.names().indexOf(authority)).clock();
    }

    /** Whether the authority's clock is level with the others or one tick ahead. */
    private static boolean areTogether(ClusterStep<Node, Event, DnsCacheGhost> m, int now) {
        return m.nodes().stream().allMatch(s -> s.clock() == now || s.clock() == now - 1);
    }

    private static boolean areCached(ClusterStep<Node, Event, DnsCacheGhost> m, Predicate<Optional<Command>> values) {
        return m.nodes().stream().flatMap(s -> s.cache().stream()).allMatch(cached -> values.test(cached.value()));
    }
}
