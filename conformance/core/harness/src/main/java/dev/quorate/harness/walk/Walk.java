package dev.quorate.harness.walk;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.AddressedMessage;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Choice.AtNode;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.Reaction;
import dev.quorate.harness.binding.WalkRules;
import dev.quorate.harness.binding.WorldCodec;
import dev.quorate.harness.scenario.ScenarioWriter;
import dev.quorate.harness.simulation.Statistics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A path through the states of a {@link Cluster}. It ends at the first violation. */
public final class Walk<S, E, M> {
    /** The name of the violation if the code throws an exception, or a property cannot be evaluated in its state. */
    public static final String NO_EXCEPTION = "NoException";

    private static final int STEPS_FOR_SPEC = 600;
    private static final int COMMANDS_FOR_SPEC = 16;

    private final Map<String, Value> constants;
    private final WalkRules<S, E, M> rules;
    private final List<Choice<E, M>> choices = new ArrayList<>();
    private final Statistics statistics = new Statistics();
    private Cluster<S, E, M, ?> cluster;
    private Optional<String> thrown = Optional.empty();

    Walk(Binding<S, E, M> binding, Map<String, Value> constants) {
        this.constants = constants;
        rules = rules(binding);
        cluster = Cluster.initial(binding.world(constants));
    }

    /**
     * Takes a random walk. Equal arguments give equal walks.
     *
     * @param nodes the number of nodes; if empty, the walk draws two to seven
     * @param steps the greatest number of steps, including those of the network
     * @throws BadInputException if the protocol has no free walks
     */
    public static <S, E, M> Walk<S, E, M> random(Binding<S, E, M> binding, long seed, OptionalInt nodes, long steps) {
        return new FreeScheduler<>(binding, seed, nodes).run(steps);
    }

    static <S, E, M> WalkRules<S, E, M> rules(Binding<S, E, M> binding) {
        return binding.walkRules()
                .orElseThrow(() -> new BadInputException(binding.spec() + " has no free walks; these have: "
                        + Binding.specs().stream()
                                .filter(spec -> Binding.of(spec)
                                        .orElseThrow()
                                        .walkRules()
                                        .isPresent())
                                .collect(Collectors.joining(", "))));
    }

    /** The constants of the spec, including {@code Node}. */
    public Map<String, Value> constants() {
        return constants;
    }

    /** The steps so far. */
    public List<Choice<E, M>> choices() {
        return Collections.unmodifiableList(choices);
    }

    /** How often each kind of event has happened, and each kind of message has arrived. */
    public Statistics statistics() {
        return statistics;
    }

    /** The name of the property that the last step violates. */
    public Optional<String> violated() {
        return thrown.isPresent() ? Optional.of(NO_EXCEPTION) : cluster.violated();
    }

    public Cluster<S, E, M, ?> cluster() {
        return cluster;
    }

    Binding<S, E, M> binding() {
        return cluster.world().binding();
    }

    /** The messages that may arrive next, oldest first. */
    List<AddressedMessage<NodeId, M>> arriving() {
        if (!(cluster.transit().network() instanceof FifoNetwork<NodeId, M> network)) {
            return cluster.transit().pool();
        }
        List<AddressedMessage<NodeId, M>> heads = new ArrayList<>();
        network.open().forEach((channel, messages) -> {
            if (!messages.isEmpty()) {
                heads.add(new AddressedMessage<>(channel.from(), channel.to(), messages.get(0)));
            }
        });
        return heads;
    }

    /** Takes a step. Returns false if the node refuses it, or if it would violate an assumption. */
    boolean take(Choice<E, M> choice) {
        if (choice instanceof AtNode<E, M> event) {
            try {
                if (!execute(event)) {
                    return false;
                }
            } catch (RuntimeException | StackOverflowError | AssertionError e) {
                thrown = Optional.of(Code.thrown(e, cluster.world().protocol()));
            }
        } else {
            cluster = cluster.after(choice);
            statistics.count("faults of the network");
        }
        choices.add(choice);
        return true;
    }

    private boolean execute(AtNode<E, M> choice) {
        Reaction<S, E, M> step = cluster.reaction(choice);
        if (choice.message().isEmpty() && !step.hasEffect()) {
            return false;
        }
        Cluster<S, E, M, ?> next = cluster.afterAtNode(choice, step.after());
        if (next.violated().filter(rules.assumptions()::contains).isPresent()) {
            return false;
        }
        // The spec's set of messages stays empty: the pool is enough, and needs no hashing.
        Network<NodeId, M> network = cluster.transit().network();
        cluster = next.with(cluster.transit()
                .after(step.traffic(), network instanceof FifoNetwork ? network.after(step.traffic()) : network));
        statistics.count(kind(choice).getSimpleName());
        cluster.world()
                .simulation()
                .notable(step.before(), choice.event(), step.after())
                .ifPresent(statistics::count);
        return true;
    }

    /** The type of the message that arrives, or else that of the event. */
    static Class<?> kind(AtNode<?, ?> choice) {
        return choice.message().isPresent()
                ? choice.message().get().getClass()
                : choice.event().getClass();
    }

    /** The first steps, for the spec. Some of Zab's properties take time in the fourth power of the number of commands. */
    public Walk<S, E, M> beginning() {
        Walk<S, E, M> first = new Walk<>(binding(), constants);
        for (int i = 0;
                i < Math.min(choices.size(), STEPS_FOR_SPEC) && first.commands().size() < COMMANDS_FOR_SPEC;
                i++) {
            first.take(choices.get(i));
        }
        return first;
    }

    /** A short walk that violates the same property as this one. */
    public Walk<S, E, M> shrunk() {
        return Shrinker.shrink(this);
    }

    /** The text of a scenario with these steps, which {@code quorate show} plays. */
    public String scenario() {
        ScenarioWriter<S, E, M> writer = new ScenarioWriter<>(
                binding(),
                constants,
                "A free walk" + violated().map(name -> " that violates " + name).orElse("") + ".");
        Walk<S, E, M> again = new Walk<>(binding(), constants);
        for (Choice<E, M> choice : choices) {
            writer.add(choice, again.cluster.transit().letters());
            again.take(choice);
        }
        return writer.text();
    }

    /**
     * These steps as the spec takes them, up to an exception. The spec's network keeps a message that has arrived, so it
     * loses each message in a step of its own, once the last copy is gone.
     */
    public Trace trace() {
        WorldCodec<S, E, M> codec = new WorldCodec<>(binding());
        List<Trace.State> states = new ArrayList<>();
        Consumer<Cluster<S, E, M, ?>> add =
                each -> states.add(new Trace.State(each.cause().map(codec::event), codec.variables(each)));
        Cluster<S, E, M, ?> now = Cluster.initial(cluster.world());
        add.accept(now);
        for (Choice<E, M> choice : choices.subList(0, choices.size() - (thrown.isPresent() ? 1 : 0))) {
            now = now.after(choice);
            if (choice instanceof AtNode || choice instanceof Choice.InNetwork) {
                add.accept(now);
            }
            for (M message : now.transit().network().arriving()) {
                if (now.transit().letters().stream()
                        .noneMatch(letter -> letter.message().equals(message))) {
                    now = now.after(new Choice.InNetwork<>(new Network.Loss<>(message)));
                    add.accept(now);
                }
            }
        }
        Map<String, Value> all = new TreeMap<>(constants);
        all.put("Command", WalkRules.set(commands()));
        Trace.Header header =
                new Trace.Header(binding().spec(), "walk", "A free walk", all, violated(), OptionalInt.empty());
        return new Trace(header, List.of("network", "nodes"), states, OptionalInt.empty());
    }

    private List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        for (Choice<E, M> choice : choices) {
            if (choice instanceof AtNode<E, M> step && binding().isRequest(step.event())) {
                commands.add(binding().command(step.event()));
            }
        }
        return commands;
    }

    /** Describes the violation at the end of this walk. */
    Failure failure() {
        WorldCodec<S, E, M> codec = new WorldCodec<>(binding());
        Failure failure = Failure.of(thrown.or(this::violated).orElseThrow()).event(codec.event(choices.getLast()));
        cluster.byNode()
                .forEach((node, state) -> failure.node(Failure.state(
                        node.name(),
                        codec.value(state),
                        codec.value(cluster.world().protocol().initial(node)))));
        return failure;
    }
}
