package dev.quorate.judge;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Reaction;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.binding.Transit;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.search.Watchdog;
import dev.quorate.judge.Fact.Seen;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.rules.Rule;
import dev.quorate.raft.Node;
import java.io.Serial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One run of a cluster of adapters, in lock step.
 *
 * <p>The nodes are the protocol of a {@link Cluster}, which keeps what they have reported and the messages in transit.
 * Unlike a core, an adapter changes in each step, so a run cannot go back to an earlier state. It is played again
 * instead.
 */
final class JudgedRun implements Protocol<Seen, Event, Letter> {
    /** More ticks than any election timeout should take. */
    static final int MAX_TICKS = 24;

    private static final Binding<Seen, Event, Letter> BINDING =
            Binding.of("judged", Seen.class, Event.class, Letter.class, constants -> {
                throw new IllegalStateException("each run is its own protocol");
            });
    private static final Simulation<Seen, Event, ?> NO_PROPERTIES = BINDING.simulation(new Constants(Map.of()));

    /** A step that a node has taken, as part of the run's {@code event}-th event. See {@link ShownAsRaft} for its state. */
    record Taken(int event, Event at, Seen seen, Optional<Node> state) {}

    /** An exception of the adapter, in an event that its code knows by this name. */
    record Crash(Event event, String name, Throwable thrown) {
        /** Crashes with the same cause are reported once. Numbers and lists in a message differ from run to run. */
        String cause() {
            if (thrown instanceof Pipe.Failure) {
                String lastLine = thrown.getMessage().lines().reduce("", (earlier, later) -> later);
                return lastLine.replaceFirst("[\\d\\[{'].*", "");
            }
            // Chance decides where the heap runs out.
            return thrown instanceof OutOfMemoryError
                    ? "out of memory"
                    : thrown.getClass().getName() + Watchdog.placeOf(thrown.getStackTrace());
        }

        @Override
        public String toString() {
            String what = thrown instanceof Pipe.Failure
                    ? thrown.getMessage()
                    : thrown + Watchdog.placeOf(thrown.getStackTrace());
            return "n%d, in \"%s\": %s".formatted(event.node(), name, what);
        }
    }

    /** Leaves whatever drives the run, because a crash or harm has ended it. */
    private static final class Ended extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;

        Ended() {
            super(null, null, false, false);
        }
    }

    private final Subject subject;
    private final Setup setup;
    private final Referee referee;
    private final List<HostedNode> hosts = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private final List<Taken> history = new ArrayList<>();
    private final List<Letter> letters = new ArrayList<>();
    private Cluster<Seen, Event, Letter, ?> cluster;
    private Optional<Crash> crash = Optional.empty();

    /** With views: for each node, the nodes that it can reach. */
    private final int[] views;

    private int lettersMade;
    private int lastNumber;
    private int healedAt = -1;
    private boolean hasLackedQuorum;
    private Ending ending = Ending.PLAIN;

    JudgedRun(Subject subject, Setup setup) {
        this.subject = subject;
        this.setup = setup;
        referee = new Referee(setup, subject.traits());
        views = new int[setup.nodes() + 1];
        Map<Class<?>, Object> shared = Collections.synchronizedMap(new HashMap<>());
        for (int id = 1; id <= setup.nodes(); id++) {
            hosts.add(new HostedNode(id, setup, shared, () -> lettersMade++));
        }
    }

    /**
     * Starts the nodes, lets a driver cause events, and stops the nodes.
     *
     * @throws BadInputException if an adapter reports nonsense
     */
    JudgedRun play(Consumer<JudgedRun> driver) {
        cluster = Cluster.initial(new World<>(BINDING, NodeSet.names(setup.nodes()), this, NO_PROPERTIES));
        try {
            for (int node = 1; node <= setup.nodes(); node++) {
                at(new Event(Verb.START, node, 0));
            }
            if (IntStream.rangeClosed(1, setup.voters())
                            .map(node -> referee.monitor().storedAt(node).log().size())
                            .distinct()
                            .count()
                    > 1) {
                throw nonsense("all first voters must start with the same entries");
            }
            if (delivery() == Delivery.VIEWS) {
                partition(0);
            }
            driver.accept(this);
        } catch (Ended e) {
            // The crash or the harm is on record.
        } finally {
            hosts.forEach(this::stop);
        }
        return this;
    }

    private void stop(HostedNode host) {
        subject.watchdog().begin(this);
        try {
            if (host.adapter() != null) {
                host.adapter().close();
            }
        } catch (Exception | Error e) {
            crash = crash.or(() -> Optional.of(new Crash(new Event(Verb.START, host.id(), 0), "close", e)));
        }
        subject.watchdog().end();
    }

    // The events.

    /** Executes an event, which is then part of the run's scenario. */
    void execute(Event event) {
        events.add(event);
        referee.begin(event, events.size());
        switch (event.verb()) {
            case PARTITION -> partition(event.argument());
            case RESTART -> restart(event);
            case TICK -> tick(event);
            case TIMEOUT -> timeout(event.node());
            default -> {
                boolean isNumbered =
                        event.verb().argument == Verb.Argument.COMMAND || event.verb().argument == Verb.Argument.READ;
                lastNumber = isNumbered ? Math.max(lastNumber, event.argument()) : lastNumber;
                at(event);
            }
        }
        if (referee.isHarmed()) {
            throw new Ended();
        }
    }

    void execute(Verb verb, int node, int argument) {
        execute(new Event(verb, node, argument));
    }

    /** A client sends a new command or read to a node. */
    void request(Verb verb, int node) {
        execute(verb, node, lastNumber + 1);
    }

    /** New commands and reads get higher numbers than this. */
    void reserve(int number) {
        lastNumber = Math.max(lastNumber, number);
    }

    /** Delivers a message, within the promises of the network: earlier ones on its link are lost, or arrive first. */
    void deliver(Letter letter) {
        Predicate<Letter> isAhead =
                other -> other.number < letter.number && other.isOnLink(letter.sender, letter.receiver);
        if (delivery() == Delivery.CONNECTIONS) {
            lose(isAhead);
        } else if (delivery() == Delivery.VIEWS) {
            inTransit().stream().filter(isAhead).forEach(other -> execute(Event.arrival(other)));
        }
        execute(Event.arrival(letter));
    }

    /** Loses messages. A scenario does not say so; it just never delivers them. */
    void lose(Predicate<Letter> isLost) {
        Transit<Letter> transit = cluster.transit();
        List<AddressedMessage<NodeId, Letter>> left = new ArrayList<>(transit.pool());
        if (left.removeIf(letter -> isLost.test(letter.message()))) {
            cluster = cluster.with(new Transit<>(transit.network(), left, transit.late()));
        }
    }

    /** From now on, the random faults have ended. */
    void heals(Ending how) {
        healedAt = events.size();
        ending = how;
    }

    /** Progress was not demanded, because the healthy nodes were too few. */
    void lacksQuorum() {
        hasLackedQuorum = true;
    }

    boolean hasLackedQuorum() {
        return hasLackedQuorum;
    }

    Ending ending() {
        return ending;
    }

    /** The number of events before the faults ended; negative if they have not. */
    int healedAt() {
        return healedAt;
    }

    private void tick(Event event) {
        for (int node = 1; node <= setup.nodes(); node++) {
            if (event.node() == node || event.node() == Event.ALL) {
                at(new Event(Verb.TICK, node, 0));
            }
        }
    }

    private void timeout(int node) {
        int before = letters.size();
        for (int ticks = 0; ticks < MAX_TICKS && letters.size() == before; ticks++) {
            at(new Event(Verb.TICK, node, 0));
        }
    }

    private void restart(Event event) {
        int node = event.node();
        if (delivery() == Delivery.CONNECTIONS) {
            lose(letter -> letter.receiver == node);
        } else if (delivery() == Delivery.VIEWS) {
            int[] next =
                    Arrays.stream(views).map(view -> view & ~NodeSet.of(node)).toArray();
            // It is gone for the others, and then starts alone.
            views[node] = 0;
            next[node] = 0;
            change(next);
            at(event);
            next[node] = NodeSet.of(node);
            change(next);
            return;
        }
        at(event);
    }

    /** The old groups split, and then the parts merge. No view both loses and gains members. */
    private void partition(int side) {
        int[] next = new int[views.length];
        Arrays.setAll(next, node -> NodeSet.all(setup.nodes()) & (NodeSet.has(side, node) ? side : ~side));
        int[] parts = new int[views.length];
        Arrays.setAll(parts, node -> views[node] & next[node]);
        change(parts);
        change(next);
    }

    private void change(int[] next) {
        int[] before = views.clone();
        System.arraycopy(next, 0, views, 0, views.length);
        lose(this::isOutOfView);
        for (int node = 1; node <= setup.nodes(); node++) {
            if (views[node] != before[node]) {
                at(new Event(Verb.VIEW, node, views[node]));
            }
        }
    }

    private boolean isOutOfView(Letter letter) {
        return !NodeSet.has(views[letter.sender], letter.receiver);
    }

    private void at(Event event) {
        Choice.AtNode<Event, Letter> choice =
                new Choice.AtNode<>(NodeSet.name(event.node()), event, Optional.ofNullable(event.letter()));
        referee.expect(event, history.size() + 1);
        Reaction<Seen, Event, Letter> reaction = cluster.reaction(choice);
        Transit<Letter> transit = cluster.transit();
        // The spec's set of all messages is left empty, because nothing reads it here.
        cluster = cluster.afterAtNode(choice, reaction.after())
                .with(transit.after(reaction.traffic(), transit.network()));
        if (delivery() == Delivery.VIEWS) {
            lose(this::isOutOfView);
        }
        history.add(new Taken(
                events.size(),
                event,
                reaction.after(),
                shownAsRaft(event.node()).map(ShownAsRaft::state)));
        for (Fact fact : reaction.after().facts()) {
            try {
                referee.saw(event.node(), fact, reaction.after().clock());
            } catch (IllegalArgumentException e) {
                throw nonsense("n%d reported \"%s\": %s".formatted(event.node(), fact, e.getMessage()));
            }
        }
        referee.stepEnded(event.node());
        subject.onStep().accept(steps());
    }

    // The nodes as a protocol.

    @Override
    public Seen initial(NodeId node) {
        return new Seen(List.of(), new int[setup.nodes() + 1]);
    }

    @Override
    public Step<Seen, Letter> step(Seen before, Event event) {
        int[] clock = before.clock().clone();
        if (event.letter() != null) {
            Arrays.setAll(clock, node -> Math.max(clock[node], event.letter().clock[node]));
        }
        clock[event.node()] = history.size() + 1;
        List<Fact> facts = call(event, clock);
        Set<Letter> sent = new LinkedHashSet<>();
        for (Fact fact : facts) {
            if (fact instanceof Letter letter) {
                sent.add(letter);
                letters.add(letter);
            }
        }
        return new Step<>(new Seen(facts, clock), sent);
    }

    private List<Fact> call(Event event, int[] clock) {
        Watchdog<JudgedRun> watchdog = subject.watchdog();
        List<Fact> facts = List.of();
        watchdog.begin(this);
        try {
            facts = hosts.get(event.node() - 1).call(subject.factory(), event, clock);
        } catch (BadInputException e) {
            throw nonsense(e.getMessage());
        } catch (Exception | Error e) {
            String name = event.letter() == null ? event.kind() : Letter.kindOf(ownText(event.letter()));
            crash = Optional.of(new Crash(event, name, e));
        } finally {
            watchdog.end();
        }
        for (HostedNode host : hosts) {
            if (host.nonsense() != null) {
                throw nonsense(host.nonsense());
            }
        }
        if (crash.isPresent()) {
            throw new Ended();
        }
        return facts;
    }

    private AdapterException nonsense(String problem) {
        return new AdapterException("The adapter makes no sense: " + problem, scenario());
    }

    // What has happened.

    Optional<ShownAsRaft> shownAsRaft(int node) {
        return hosts.get(node - 1).adapter() instanceof ShownAsRaft shown ? Optional.of(shown) : Optional.empty();
    }

    /** A message with the names of a student's code, or else its summary. */
    String ownText(Letter letter) {
        return shownAsRaft(letter.sender)
                .flatMap(sender -> sender.message(letter.message))
                .map(own -> Fact.describe(own).replaceFirst("from \\w+, to \\w+, ", ""))
                .orElse(letter.text());
    }

    Subject subject() {
        return subject;
    }

    Traits traits() {
        return subject.traits();
    }

    Delivery delivery() {
        return traits().delivery();
    }

    Setup setup() {
        return setup;
    }

    Referee referee() {
        return referee;
    }

    Optional<Crash> crash() {
        return crash;
    }

    /** The number of steps that nodes have taken. */
    int steps() {
        return history.size();
    }

    List<Taken> history() {
        return history;
    }

    List<Event> events() {
        return events;
    }

    /** The highest number of a command or a read so far. */
    int lastNumber() {
        return lastNumber;
    }

    /** All messages that were sent, oldest first. */
    List<Letter> letters() {
        return letters;
    }

    /** The messages that are on their way now, oldest first. */
    List<Letter> inTransit() {
        List<AddressedMessage<NodeId, Letter>> pool = cluster.transit().pool();
        List<Letter> waiting = new ArrayList<>(pool.size());
        pool.forEach(letter -> waiting.add(letter.message()));
        return waiting;
    }

    /** The whole run as a scenario. */
    Scenario scenario() {
        return Scenario.of(this, events.size(), false);
    }

    /** The run up to a breach. A lack of progress shows in all that follows the end of the faults. */
    Scenario scenario(Referee.Noted noted) {
        boolean heals = noted.rule().kind() == Rule.Kind.PROGRESS;
        return Scenario.of(this, heals ? healedAt : noted.events(), heals);
    }

    /** Describes the first step in which another run of the same events differs from this one. */
    Optional<String> difference(JudgedRun again) {
        for (int i = 0; i < Math.min(steps(), again.steps()); i++) {
            Taken first = history.get(i);
            Taken second = again.history.get(i);
            if (!first.seen().facts().equals(second.seen().facts())) {
                return Optional.of("after the same events, n%d reported%n  the first time:  %s%n  the second time: %s"
                        .formatted(
                                first.at().node(),
                                first.seen().facts(),
                                second.seen().facts()));
            }
        }
        return crash.or(again::crash)
                .filter(once -> steps() != again.steps())
                .map(once -> "after the same events, it crashed only once, with " + once.thrown());
    }
}
