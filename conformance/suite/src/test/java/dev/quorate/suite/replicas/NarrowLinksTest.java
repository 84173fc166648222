package dev.quorate.suite.replicas;

import static dev.quorate.conformance.simulation.Environment.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.simulation.Environment;
import dev.quorate.conformance.simulation.Profile;
import dev.quorate.conformance.simulation.Statistics;
import dev.quorate.conformance.time.NodeTimers;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Step;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.ProtocolAdapter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cores with the timers and limits of a server, over links of 100 Mbit/s. In the other simulations, a long message
 * takes no longer than a short one. Here a heartbeat waits behind megabytes of commands, so a timer may take load for a fault.
 */
class NarrowLinksTest {
    private static final int MEGABYTE = 1_000_000;

    /** In bytes per microsecond, which is megabytes per second. */
    private static final int BANDWIDTH = 12;

    static List<String> protocols() {
        return SupportedProtocols.names();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aBusyLeaderStaysAndUsesItsLinks(String protocol) {
        Cores cores = new Cores(protocol);
        long term = cores.leader().status().term();
        cores.write(16, MEGABYTE);
        cores.demand(() -> cores.committed() >= 30 * BANDWIDTH / 2, 30);
        assertEquals(term, cores.leader().status().term());
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aLeaderIsElectedWhileLongCommandsAreOpen(String protocol) {
        Cores cores = new Cores(protocol);
        cores.write(16, MEGABYTE);
        cores.demand(() -> cores.committed() >= 50, 30);
        cores.leader().isDown = true;
        cores.all.forEach(Cores.Core::restart);
        cores.demand(() -> cores.committed() >= 100, 30);
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void aDistantFollowerThatIsNeededCatchesUp(String protocol) {
        Cores cores = new Cores(protocol);
        List<Cores.Core<?, ?, ?>> followers =
                cores.all.stream().filter(core -> !core.leads()).toList();
        followers.get(0).isDown = true;
        cores.write(16, MEGABYTE / 10);
        cores.demand(() -> cores.committed() >= 1000, 60);
        cores.delay = SECOND / 10;
        followers.get(1).isDown = true;
        followers.get(0).isDown = false;
        followers.get(0).restart();
        cores.demand(() -> cores.committed() >= 1050, 30);
    }

    /** The length of all commands in a message. */
    private static long bytes(Object part) {
        if (part instanceof Command command) {
            return command.name().length();
        }
        Collection<?> parts = part instanceof Record
                ? Binding.arguments(part)
                : part instanceof Optional<?> optional
                        ? optional.stream().toList()
                        : part instanceof Collection<?> elements ? elements : List.of();
        return parts.stream().mapToLong(NarrowLinksTest::bytes).sum();
    }

    /** Three cores that have elected a leader. */
    private static final class Cores {
        final Environment time = new Environment(Profile.CALM, new Statistics());
        final SplittableRandom random = new SplittableRandom(1);
        final List<Core<?, ?, ?>> all = new ArrayList<>();
        long delay = 1000;

        Cores(String protocol) {
            Set<NodeId> nodes =
                    new TreeSet<>(Stream.of("1", "2", "3").map(NodeId::new).toList());
            nodes.forEach(node -> all.add(new Core<>(
                    node, SupportedProtocols.named(protocol, nodes, random::nextLong, commands -> commands))));
            all.forEach(Core::restart);
            time.await(() -> false, 5 * SECOND);
        }

        Core<?, ?, ?> leader() {
            return all.stream().filter(Core::leads).findFirst().orElseThrow();
        }

        long committed() {
            return all.stream()
                    .mapToLong(core -> core.status().commitIndex())
                    .max()
                    .orElseThrow();
        }

        /** From now on, each client sends a command when its last one is committed. */
        void write(int clients, int bytes) {
            keepWriting(clients, new Command("x".repeat(bytes)));
        }

        private void keepWriting(int clients, Command command) {
            all.stream()
                    .filter(core -> core.leads()
                            && core.status().lastIndex() - core.status().commitIndex() < clients)
                    .forEach(core -> core.submit(command));
            time.agenda.in(2000, () -> keepWriting(clients, command));
        }

        void demand(BooleanSupplier goal, int seconds) {
            assertTrue(
                    time.await(goal, seconds * SECOND),
                    () -> all.stream().map(Core::status).toList().toString());
        }

        final class Core<S, E, M> {
            final NodeId self;
            final ProtocolAdapter<S, E, M> adapter;
            final NodeTimers timers;

            /** When the link to each node will have sent all that waits for it. */
            final Map<NodeId, Long> busyUntil = new HashMap<>();

            S state;
            boolean isDown;

            Core(NodeId self, ProtocolAdapter<S, E, M> adapter) {
                this.self = self;
                this.adapter = adapter;
                state = adapter.protocol().initial(self);
                timers = new NodeTimers(
                        adapter.timing().timers(), time.agenda, (min, max) -> random.nextLong(min, max + 1), this::due);
            }

            ReplicatedLog.Status status() {
                return adapter.log().status(self, state);
            }

            boolean leads() {
                return !isDown && status().leader().equals(Optional.of(self));
            }

            void restart() {
                timers.stopAll();
                step(adapter.log().restart(self));
                adapter.timing().started(timers);
            }

            void submit(Command command) {
                step(adapter.log().submit(self, command));
            }

            private void due(int timer) {
                adapter.timing().ended(timer, timers);
                adapter.timing().due(self, timer, state).forEach(this::step);
            }

            private void step(E event) {
                if (isDown) {
                    return;
                }
                S before = state;
                Step<S, M> step = adapter.protocol().step(state, event);
                state = step.state();
                for (M message : step.messages()) {
                    all.stream()
                            .filter(to -> !to.isDown
                                    && adapter.log().receivers(message).contains(to.self))
                            .forEach(to -> send(message, to));
                }
                adapter.timing().stepped(before, event, state, timers);
            }

            private void send(M message, Core<?, ?, ?> to) {
                long sent = Math.max(time.now(), busyUntil.getOrDefault(to.self, 0L)) + 1 + bytes(message) / BANDWIDTH;
                busyUntil.put(to.self, sent);
                time.agenda.in(sent + delay - time.now(), () -> {
                    if (!isDown) {
                        to.receive(message);
                    }
                });
            }

            @SuppressWarnings("unchecked") // All cores run the same protocol.
            private void receive(Object message) {
                E event = adapter.log().receive(self, (M) message);
                if (adapter.timing().takes(event, time.now())) {
                    step(event);
                }
            }
        }
    }
}
