package dev.quorate.harness.binding;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Jdk;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Java code under test, called with TLA+ values. It converts the values to Java objects, executes the code, and
 * converts the result back.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class Code<S, E, M> {
    /** How the description of an exception begins. */
    public static final String THROWS = "the code throws ";

    private final Constants constants;
    private final Protocol<S, E, M> protocol;
    private final Binding<S, E, M> binding;
    private final Codec<S> states;
    private final Codec<E> events;
    private final Codec<M> messages;
    private final Codec<NodeId> ids = Codec.of(NodeId.class);

    /**
     * The reaction of the code to an event.
     *
     * @param after the new state of the node
     * @param messages the messages that the node sends, in the order in which the code lists them
     * @param traffic the effect on the network
     */
    public record Outcome(Value after, Set<Value> messages, NetworkEffect<Value, Value> traffic) {
        /** Whether the code did nothing: the state is unchanged, and no other node notices anything. */
        public boolean isNothing(Value before) {
            return after.equals(before) && messages.isEmpty() && !traffic.hangsUp();
        }

        /** This outcome with some values renamed. */
        public Outcome rename(Map<Value, Value> names) {
            Set<Value> renamed = new LinkedHashSet<>();
            messages.forEach(message -> renamed.add(message.rename(names)));
            return new Outcome(
                    after.rename(names), renamed, traffic.map(node -> node.rename(names), m -> m.rename(names)));
        }
    }

    /** The code cannot execute a step: it throws, or a value does not fit its types. */
    public static final class StepFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        StepFailure(String message, Throwable cause) {
            super(message, cause);
        }
    }

    public Code(Binding<S, E, M> binding, Map<String, Value> constants) {
        this.binding = binding;
        this.constants = new Constants(constants);
        protocol = binding.protocol(constants);
        states = Codec.of(binding.stateType());
        events = Codec.of(binding.eventType());
        messages = Codec.of(binding.messageType());
    }

    /**
     * Executes one event at one node.
     *
     * @throws StepFailure if the code throws, or a value does not fit its types
     */
    public Outcome step(Value before, Value event) {
        try {
            S state = states.decode(before);
            E happening = events.decode(event);
            Step<S, M> step = protocol.step(state, happening);
            Set<Value> sent = new LinkedHashSet<>();
            step.messages().forEach(message -> sent.add(messages.encode(message)));
            return new Outcome(
                    states.encode(step.state()),
                    sent,
                    NetworkEffect.of(
                                    binding,
                                    ids.decode(event.field("node").orElseThrow()),
                                    event.field("message").map(messages::decode),
                                    state,
                                    happening,
                                    step)
                            .map(ids::encode, messages::encode));
        } catch (MismatchException e) {
            throw new StepFailure(e.getMessage(), e);
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            throw new StepFailure(thrown(e, protocol), e);
        }
    }

    /**
     * The initial state of a node.
     *
     * @throws StepFailure if the code throws
     */
    public Value initial(Value node) {
        try {
            return states.encode(protocol.initial(ids.decode(node)));
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            throw new StepFailure(thrown(e, protocol), e);
        }
    }

    /** The number of commands that a node in this state has applied. */
    public int applied(Value state) {
        return binding.simulation(constants)
                .service()
                .applied(states.decode(state))
                .size();
    }

    /** Whether the code's types and their constructors accept an event. */
    public boolean canExpress(Value event) {
        try {
            events.decode(event);
            return true;
        } catch (MismatchException e) {
            return false;
        }
    }

    /** Whether the event is a request from a client. */
    public boolean isRequest(Value event) {
        return binding.isRequest(events.decode(event));
    }

    /**
     * The events and messages of the code that never occurred in a model.
     *
     * @param met the labels that occurred: the type of an event, followed by the type of its message if it has one
     */
    public List<String> uncovered(Set<String> met) {
        List<String> uncovered = new ArrayList<>();
        for (String event : labelled(binding.eventType())) {
            if (met.stream().noneMatch(label -> label.equals(event) || label.startsWith(event + " "))) {
                uncovered.add("action " + event);
            }
        }
        for (String message : labelled(binding.messageType())) {
            if (met.stream().noneMatch(label -> label.endsWith(" " + message))) {
                uncovered.add("message " + message);
            }
        }
        return uncovered;
    }

    /** The kinds that labels can name. The value of a single record has no field for its type. */
    private static Set<String> labelled(Class<?> type) {
        return Jdk.isSealed(type) ? Binding.kinds(type).keySet() : Set.of();
    }

    /** Whether a message is addressed to a node. */
    public boolean isFor(Value message, Value node) {
        return binding.to(messages.decode(message)).contains(ids.decode(node));
    }

    /** Whether two outcomes lead to the same state and have the same effect on every network. */
    public boolean areAlike(Outcome one, Outcome other) {
        return one.after.equals(other.after)
                && one.messages.equals(other.messages)
                && (!hasChannels() || one.traffic.isLike(other.traffic));
    }

    /** Whether the network is a {@link FifoNetwork}. */
    public boolean hasChannels() {
        return binding.connections().isPresent();
    }

    /**
     * Describes an exception, and where in the code under test it comes from. The JVM leaves out the place of an exception
     * that it has thrown often.
     */
    public static String thrown(Throwable e, Object code) {
        String[] names = code.getClass().getName().split("\\.", -1);
        String root = names.length > 2 ? names[0] + "." + names[1] + "." : names[0];
        return THROWS
                + e
                + Arrays.stream(e.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith(root))
                        .findFirst()
                        .or(() -> Arrays.stream(e.getStackTrace()).findFirst())
                        .map(frame -> " at " + frame.getClassName() + "." + frame.getMethodName() + "("
                                + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                        .orElse("; to see where, start the JVM with -XX:-OmitStackTraceInFastThrow");
    }
}
