package dev.quorate.conformance.server.replicas;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Statistics;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.harness.time.NodeTimers;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.ProtocolAdapter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The cores of a protocol with the timers and limits of a server, over links of 100 Mbit/s. In the other simulations, a long
 * message takes no longer than a short one. Here a heartbeat waits behind megabytes of commands.
 */
final class TimedCores implements ProgressCheck.Subject {
    /** In bytes per microsecond, which is megabytes per second. */
    static final int BANDWIDTH = 12;

    /** How many commands of the clients may wait to be committed. */
    private static final int CLIENTS = 16;

    final Environment environment = new Environment(Profile.CALM.with(Setting.DELAY, 1), new Statistics());
    private final SplittableRandom random;
    private final Command command;
    private final List<Core<?, ?, ?>> all = new ArrayList<>();
    private final List<String> story = new ArrayList<>();

    /** Starts the cores. Each write will have this many bytes. */
    TimedCores(String protocol, int size, int bytes, SplittableRandom random) {
        this.random = random;
        command = new Command("x".repeat(bytes));
        Set<NodeId> nodes = new TreeSet<>();
        IntStream.rangeClosed(1, size).forEach(i -> nodes.add(new NodeId("n" + i)));
        for (NodeId node : nodes) {
            all.add(new Core<>(
                    node, size, SupportedProtocols.named(protocol, nodes, random::nextLong, commands -> commands)));
        }
        all.forEach(Core::restart);
    }

    @Override
    public int size() {
        return all.size();
    }

    @Override
    public long electionTimeout() {
        return ClusterSimulation.ELECTION_TIMEOUT;
    }

    @Override
    public OptionalInt leader() {
        return IntStream.range(0, size())
                .filter(node -> all.get(node).leads())
                .reduce((one, other) -> term(one) > term(other) ? one : other);
    }

    @Override
    public long term(int node) {
        return all.get(node).status.term();
    }

    @Override
    public long applied(int node) {
        return all.get(node).status.commitIndex();
    }

    /** A core forwards nothing, so the client goes to the leader that it names. */
    @Override
    public void write(int node) {
        all.stream()
                .filter(core -> core.leads() && all.get(node).status.leader().equals(Optional.of(core.self)))
                .forEach(Core::submit);
    }

    @Override
    public long writes(int node) {
        return applied(node);
    }

    @Override
    public int bytesPerWrite() {
        return command.name().length();
    }

    @Override
    public Optional<BooleanSupplier> killClient() {
        return Optional.empty();
    }

    @Override
    public Runnable cut(int from, int to) {
        all.get(from).cuts[to]++;
        return () -> all.get(from).cuts[to]--;
    }

    /** Lets all messages in one direction take longer. */
    void delay(int from, int to, long micros) {
        all.get(from).delays[to] = micros;
    }

    @Override
    public Runnable switchOff(int node) {
        all.get(node).isDown = true;
        return all.get(node)::restart;
    }

    @Override
    public Map<String, IntFunction<Runnable>> ownFaults() {
        return Map.of();
    }

    @Override
    public Runnable pause(int node) {
        return all.get(node).pause();
    }

    @Override
    public String name(int node) {
        return all.get(node).self.name();
    }

    @Override
    public void tell(String what, String how) {
        story.add(String.format(Locale.ROOT, "%.3f s: %s", environment.now() / 1e6, how));
    }

    @Override
    public Violation stuck(String property, String meaning) {
        Failure failure = Failure.of(property + ": " + meaning).after(story);
        all.forEach(core -> failure.node(core.self + ": " + core.status));
        return new Violation(property, failure);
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
        return parts.stream().mapToLong(TimedCores::bytes).sum();
    }

    private final class Core<S, E, M> {
        final NodeId self;
        final ProtocolAdapter<S, E, M> adapter;
        final NodeTimers timers;

        // For the link to each node: how often it is cut, when it will have sent all that waits, and when that arrives.
        final int[] cuts;
        final long[] busyUntil;
        final long[] lastArrival;

        /** What each link adds to the usual delay. */
        final long[] delays;

        /** What has happened during a pause. */
        final List<Runnable> missed = new ArrayList<>();

        S state;
        ReplicatedLog.Status status;
        boolean isDown;
        boolean isPaused;

        Core(NodeId self, int size, ProtocolAdapter<S, E, M> adapter) {
            this.self = self;
            this.adapter = adapter;
            cuts = new int[size];
            busyUntil = new long[size];
            lastArrival = new long[size];
            delays = new long[size];
            state = adapter.protocol().initial(self);
            timers = new NodeTimers(
                    adapter.timing().timers(),
                    environment.agenda,
                    (min, max) -> random.nextLong(min, max + 1),
                    timer -> run(() -> due(timer)));
        }

        boolean leads() {
            return !isDown && !isPaused && status.leader().equals(Optional.of(self));
        }

        void restart() {
            isDown = false;
            timers.stopAll();
            step(adapter.log().restart(self));
            adapter.timing().started(timers);
        }

        Runnable pause() {
            isPaused = true;
            return () -> {
                isPaused = false;
                missed.forEach(Runnable::run);
                missed.clear();
            };
        }

        void submit() {
            if (status.lastIndex() - status.commitIndex() < CLIENTS) {
                step(adapter.log().submit(self, command));
            }
        }

        private void run(Runnable work) {
            if (isPaused) {
                missed.add(work);
            } else if (!isDown) {
                work.run();
            }
        }

        private void due(int timer) {
            adapter.timing().ended(timer, timers);
            adapter.timing().due(self, timer, state).forEach(this::step);
        }

        private void step(E event) {
            S before = state;
            Step<S, M> step = adapter.protocol().step(state, event);
            state = step.state();
            status = adapter.log().status(self, state);
            for (M message : step.messages()) {
                IntStream.range(0, size())
                        .filter(to -> cuts[to] == 0
                                && !all.get(to).isDown
                                && adapter.log().receivers(message).contains(all.get(to).self))
                        .forEach(to -> send(message, to));
            }
            adapter.timing().stepped(before, event, state, timers);
        }

        private void send(M message, int to) {
            long delay = Math.round(environment.profile().micros(Setting.DELAY) * (0.5 + random.nextDouble()));
            busyUntil[to] = Math.max(environment.now(), busyUntil[to]) + bytes(message) / BANDWIDTH;
            lastArrival[to] = Math.max(lastArrival[to] + 1, busyUntil[to] + delay + delays[to]);
            environment.agenda.in(lastArrival[to] - environment.now(), () -> {
                if (!isDown) {
                    all.get(to).run(() -> all.get(to).receive(message));
                }
            });
        }

        @SuppressWarnings("unchecked") // All cores run the same protocol.
        private void receive(Object message) {
            E event = adapter.log().receive(self, (M) message);
            if (adapter.timing().takes(event, environment.now())) {
                step(event);
            }
        }
    }
}
