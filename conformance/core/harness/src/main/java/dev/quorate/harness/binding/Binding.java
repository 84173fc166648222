package dev.quorate.harness.binding;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Jdk;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Timing;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Connects a Java protocol to its TLA+ spec, by naming the Java types that correspond to the spec's records. A class
 * with a constructor of one line is enough to check the code and to replay traces:
 *
 * <pre>{@code
 * super("raft", Node.class, Event.class, Message.class, constants -> new Raft(constants.nodes("Node")));
 * }</pre>
 *
 * <p>The spec has the variables {@code nodes}, {@code network} and {@code event}. The values of {@code nodes} have the
 * fields of {@code S}. The messages in {@code network} have the fields of {@code M}; two of them are {@code from}, a
 * node, and {@code to}, a node or a set of nodes. An {@code event} that names a {@code node} has the fields of
 * {@code E}; an event without a node happens in the network.
 *
 * <p>A simulation also uses three types of events: {@code Receive(node, message)}, {@code Restart(node)}, and a
 * client's request, whose only arguments are a node and a {@link Command}.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public abstract class Binding<S, E, M> {
    private static final String RECEIVE = "Receive";
    private static final String RESTART = "Restart";

    /** The bindings on the classpath, created once. */
    private static List<Binding<?, ?, ?>> listed = List.of();

    private final String spec;
    private final Class<S> stateType;
    private final Class<E> eventType;
    private final Class<M> messageType;
    private final Function<Constants, Protocol<S, E, M>> code;
    private final Map<String, Constructor<? extends E>> events = new LinkedHashMap<>();
    private final Method from;
    private final Method to;

    /**
     * Binds a protocol.
     *
     * @param spec the name of the spec, as in {@code quorate conform SPEC}
     * @param code creates the protocol for the constants of a model. A simulation defines only {@code Node}
     */
    protected Binding(
            String spec,
            Class<S> stateType,
            Class<E> eventType,
            Class<M> messageType,
            Function<Constants, Protocol<S, E, M>> code) {
        this.spec = spec;
        this.stateType = stateType;
        this.eventType = eventType;
        this.messageType = messageType;
        this.code = code;
        from = getter(messageType, "from");
        to = getter(messageType, "to");
        kinds(eventType).forEach((name, type) -> events.put(name, Jdk.constructor(type.asSubclass(eventType))));
    }

    /** The kinds of events or messages, by name: the records below a sealed interface, or the one record. */
    public static Map<String, Class<?>> kinds(Class<?> type) {
        if (!Jdk.isSealed(type)) {
            return Map.of(type.getSimpleName(), type);
        }
        Map<String, Class<?>> kinds = new LinkedHashMap<>();
        Jdk.permitted(type).forEach(kind -> kinds.putAll(kinds(kind)));
        return Collections.unmodifiableMap(kinds);
    }

    /**
     * Binds a protocol in one line. A test can use the result at once. The commands find only classes that are listed in
     * {@code META-INF/services}.
     *
     * @param spec the name of the spec
     * @param code creates the protocol for the constants of a model
     */
    public static <S, E, M> Binding<S, E, M> of(
            String spec,
            Class<S> stateType,
            Class<E> eventType,
            Class<M> messageType,
            Function<Constants, Protocol<S, E, M>> code) {
        return new Binding<>(spec, stateType, eventType, messageType, code) {};
    }

    /** The binding of a spec, if there is one on the classpath. */
    public static Optional<Binding<?, ?, ?>> of(String spec) {
        return all().stream().filter(binding -> binding.spec().equals(spec)).reduce((one, other) -> {
            throw twice(spec, one, other);
        });
    }

    /** The error for two bindings of one spec. To take the first would check our code in place of the user's. */
    static BadInputException twice(String spec, Object one, Object other) {
        return new BadInputException("both %s and %s are bound to \"%s\"; give your spec another name"
                .formatted(one.getClass().getName(), other.getClass().getName(), spec));
    }

    /** The specs that have a binding on the classpath. */
    public static List<String> specs() {
        return all().stream().<String>map(Binding::spec).toList();
    }

    private static synchronized List<Binding<?, ?, ?>> all() {
        if (!listed.isEmpty()) {
            return listed;
        }
        List<Binding<?, ?, ?>> all = new ArrayList<>();
        try {
            ServiceLoader.load(Binding.class, Binding.class.getClassLoader()).forEach(all::add);
        } catch (ServiceConfigurationError e) {
            throw new BadInputException(
                    "META-INF/services/%s: %s%s; it must name public classes with a public constructor without parameters"
                            .formatted(
                                    Binding.class.getName(),
                                    e.getMessage().replace(Binding.class.getName() + ": ", ""),
                                    e.getCause() == null ? "" : ": " + e.getCause()),
                    e);
        }
        listed = List.copyOf(all);
        return listed;
    }

    /** How the nodes are connected, if the network is a {@link FifoNetwork}; empty if it is a set of messages. */
    public Optional<ChannelRules<S, M>> connections() {
        return Optional.empty();
    }

    /**
     * The parts that a simulation needs besides the code; see {@link #simulated}. By default, nothing ever happens in
     * it.
     */
    public Simulation<S, E, ?> simulation(Constants constants) {
        return simulated(Simulation.NoTimers::new);
    }

    /** The choices of a free walk, if the protocol has such walks. */
    public Optional<WalkRules<S, E, M>> walkRules() {
        return Optional.empty();
    }

    /**
     * A simulation with these timers. Its methods add more to it.
     *
     * @param timing creates the timers of a cluster
     */
    protected final Simulation<S, E, Simulation.NoGhost> simulated(Supplier<Timing<S, E>> timing) {
        return Simulation.of(timing);
    }

    /** The name of the spec, as in {@code quorate conform SPEC}. */
    public final String spec() {
        return spec;
    }

    /** The name of the spec as a module has it: {@code BasicPaxos} for {@code basic-paxos}. */
    public final String module() {
        return Arrays.stream(spec.split("-", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** The record for the values of the spec's variable {@code nodes}. */
    public final Class<S> stateType() {
        return stateType;
    }

    /** The record, or the sealed interface of records, for the events at a node. */
    public final Class<E> eventType() {
        return eventType;
    }

    /** For each type of event, the names of its fields in order. */
    public final Map<String, List<String>> eventFields() {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        events.forEach((type, event) -> fields.put(
                type,
                Codec.ofText(event.getDeclaringClass()).components().stream()
                        .map(Codec.Component::name)
                        .toList()));
        return fields;
    }

    /** The record, or the sealed interface of records, for the messages. */
    public final Class<M> messageType() {
        return messageType;
    }

    /** The protocol that the nodes of a cluster run. */
    public final Protocol<S, E, M> protocol(Map<String, Value> constants) {
        return create(new Constants(constants));
    }

    /** A cluster to simulate. */
    public final World<S, E, M, ?> world(Map<String, Value> constants) {
        Constants given = new Constants(constants);
        return new World<>(this, given.nodes(), create(given), simulation(given));
    }

    private Protocol<S, E, M> create(Constants constants) {
        try {
            return code.apply(constants);
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new BadInputException(spec + ": cannot create the protocol: " + Code.thrown(e, this), e);
        }
    }

    /** The sender of a message. */
    public final NodeId from(M message) {
        return (NodeId) get(from, message);
    }

    /** The receivers of a message. Each of them may get it. */
    @SuppressWarnings("unchecked") // A set of receivers is one of nodes.
    public final Set<NodeId> to(M message) {
        Object receivers = get(to, message);
        return receivers instanceof NodeId one ? Set.of(one) : (Set<NodeId>) receivers;
    }

    /** The event of a message that arrives at one of its receivers. */
    public final E receive(NodeId node, M message) {
        return create(named(RECEIVE), node, message);
    }

    /** The event of a stopped node that starts again. */
    public final E restart(NodeId node) {
        return create(named(RESTART), node);
    }

    /** The event of a client that sends a command to a node. */
    public final E request(NodeId node, Command command) {
        return create(
                events.values().stream()
                        .filter(Binding::isRequest)
                        .findFirst()
                        .orElseThrow(() -> new BadInputException(spec + ": no event has a node and a Command")),
                node,
                command);
    }

    /** Whether an event of any protocol is the arrival of a message. */
    public static boolean isReceipt(Object event) {
        return event.getClass().getSimpleName().equals(RECEIVE);
    }

    /** Whether an event of any protocol is a restart in which a leader loses what it had not synced. */
    public static boolean losesTail(Object event) {
        return event.getClass().getSimpleName().equals("LoseTail");
    }

    /** Whether an event of any protocol is a restart. */
    public static boolean isRestart(Object event) {
        return event.getClass().getSimpleName().equals(RESTART);
    }

    /** Whether an event is a client's request. */
    public final boolean isRequest(E event) {
        return isRequest(named(event.getClass().getSimpleName()));
    }

    /** The command of a client's request. */
    public final Command command(E request) {
        return (Command) arguments(request).get(1);
    }

    /** The fields of an event of any protocol, in order. The first is its node. */
    public static List<Object> arguments(Object event) {
        return Jdk.components(event.getClass()).stream()
                .map(component -> get(component.accessor(), event))
                .toList();
    }

    /** Whether the events of this constructor are requests of clients. */
    public static boolean isRequest(Constructor<?> event) {
        return List.of(event.getParameterTypes()).equals(List.of(NodeId.class, Command.class));
    }

    /** The events that a node may start by itself in any state, if they have no arguments or only another node. */
    public final List<E> events(NodeId node, List<NodeId> nodes) {
        List<E> alone = new ArrayList<>();
        List<E> withPeer = new ArrayList<>();
        for (Constructor<? extends E> event : events.values()) {
            List<Class<?>> arguments = List.of(event.getParameterTypes());
            if (arguments.equals(List.of(NodeId.class))) {
                alone.add(create(event, node));
            } else if (arguments.equals(List.of(NodeId.class, NodeId.class))) {
                nodes.forEach(peer -> withPeer.add(create(event, node, peer)));
            }
        }
        alone.addAll(withPeer);
        return alone;
    }

    private Constructor<? extends E> named(String event) {
        return Optional.ofNullable(events.get(event))
                .orElseThrow(() -> new BadInputException(spec + ": " + eventType + " has no event " + event));
    }

    private static Method getter(Class<?> type, String name) {
        try {
            Method getter = type.getMethod(name);
            getter.setAccessible(true);
            return getter;
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " needs a method " + name + "()", e);
        }
    }

    private static Object get(Method getter, Object message) {
        try {
            return getter.invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(getter + " fails", e);
        }
    }

    private static <T> T create(Constructor<T> event, Object... arguments) {
        try {
            return event.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(event + " fails", e);
        }
    }
}
