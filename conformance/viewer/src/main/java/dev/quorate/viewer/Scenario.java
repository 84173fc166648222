package dev.quorate.viewer;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.conformance.value.Value;
import dev.quorate.core.Command;
import dev.quorate.viewer.Choice.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A trace that its reader continues from any state, with the Java code of the protocol. After each step, it checks the
 * properties that the simulator checks.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 * @param <G> the ghost variables
 */
public final class Scenario<S, E, M, G> {
    /**
     * How long a cluster runs by itself without any change, in microseconds: longer than the timeouts of an election if
     * nothing has changed so far, and otherwise only for two heartbeats.
     */
    private static final long TIMEOUT = 1_000_000;

    private static final long SETTLED = 110_000;

    /** How often the same timer may cause the same event in a run: leaders send heartbeats for ever. */
    private static final int REPETITIONS = 3;

    private final Trace.Header header;
    private final Cluster<S, E, M, G> cluster;
    private final List<Moment<S, E, M, G>> recorded;

    /** The states from the beginning: first some of the trace, and then those that the reader has chosen. */
    private final List<Moment<S, E, M, G>> moments = new ArrayList<>();

    /** The number of states from the trace. */
    private int base;

    /** The index of the current state. What happens next replaces all later states. */
    private int current;

    /** The clients' commands, by the index of the state. */
    private final Map<Integer, Command> requests = new HashMap<>();

    private final Deque<Earlier<S, E, M, G>> past = new ArrayDeque<>();

    /** The state that {@link #undo} restores. */
    private record Earlier<S, E, M, G>(
            List<Moment<S, E, M, G>> moments, int base, int current, Map<Integer, Command> requests) {}

    private Scenario(Trace trace, Cluster<S, E, M, G> cluster) {
        header = trace.header();
        this.cluster = cluster;
        moments.add(cluster.initial(trace.states().get(0)));
        base = 1;
        for (Trace.State state : trace.states().subList(1, trace.states().size())) {
            try {
                add(cluster.recorded(now(), state));
            } catch (RuntimeException e) {
                // A trace of a planted bug may lead to a state that the Java classes refuse.
                break;
            }
        }
        recorded = List.copyOf(moments);
        base = recorded.size();
    }

    /**
     * The scenario of a trace. It ends before a state that the Java code cannot represent.
     *
     * @throws BadInputException if no Java code is bound to the spec of the trace
     */
    public static Scenario<?, ?, ?, ?> of(Trace trace) {
        Binding<?, ?, ?> binding = Binding.of(trace.header().spec())
                .orElseThrow(() -> new BadInputException(
                        "there is no Java code for the spec " + trace.header().spec()));
        return new Scenario<>(trace, Cluster.of(trace, binding));
    }

    // The next events.

    private Moment<S, E, M, G> now() {
        return moments.get(current);
    }

    /**
     * Goes to a state.
     *
     * @throws BadInputException if the Java code cannot represent it
     */
    public void goTo(int state) {
        if (state >= moments.size()) {
            throw new BadInputException("the Java code cannot be in this state: a faulty protocol has reached it");
        }
        current = state;
    }

    private void add(Moment<S, E, M, G> next) {
        back(current + 1);
        moments.add(next);
        current++;
    }

    /**
     * Something that can happen next.
     *
     * @param event its value, as a trace has it
     */
    public record Offer(Kind kind, Value event) {}

    /**
     * The events that are possible next. Events without effect are left out, apart from messages that arrive for the
     * first time.
     *
     * @param command what a client may ask for
     */
    public List<Offer> offers(Command command) {
        return choices(command).stream()
                .map(choice -> new Offer(choice.kind(), cluster.event(choice)))
                .toList();
    }

    private List<Choice<E, M>> choices(Command command) {
        return cluster.choices(now(), clock(), command);
    }

    // Steps.

    /** Takes the step with this index in {@link #offers}. */
    public void take(int offer, Command command) {
        remember();
        take(choices(command).get(offer), command);
    }

    private void take(Choice<E, M> choice, Command command) {
        add(cluster.after(now(), choice));
        if (choice.kind() == Kind.REQUEST) {
            requests.put(current, command);
        }
    }

    /**
     * Lets the cluster run by itself: messages arrive in the order in which they were sent, and a timer expires when no
     * message is left. Stops when nothing changes any more, or when a property is violated.
     *
     * @param most about how many steps it takes at most
     * @return whether anything changes
     */
    public boolean run(int most) {
        remember();
        Clock<S, E> clock = clock();
        back(current + 1);
        int first = moments.size();
        int settled = first;
        long changed = clock.now();
        Map<E, Integer> expired = new HashMap<>();
        while (settled < first + most
                && (moments.size() == first || now().violated().isEmpty())) {
            List<S> before = now().states();
            Optional<Choice.AtNode<E, M>> next = cluster.next(now(), clock);
            if (next.isEmpty()
                    || clock.now() >= changed + (settled == first ? TIMEOUT : SETTLED)
                    || (next.get().kind() == Kind.ACTS
                            && expired.merge(next.get().event(), 1, Integer::sum) > REPETITIONS)) {
                break;
            } else if (next.get().message().isPresent() || cluster.hasEffect(now(), next.get())) {
                add(cluster.after(now(), next.get()));
                tell(clock, now());
            } else {
                S state = cluster.state(now(), next.get().node());
                clock.stepped(next.get().node(), state, next.get().event(), state);
            }
            if (!now().states().equals(before)) {
                changed = clock.now();
                settled = moments.size();
            }
        }
        back(settled);
        return settled > first;
    }

    /** The timers as they are now. */
    private Clock<S, E> clock() {
        Clock<S, E> clock = cluster.clock();
        moments.subList(0, current + 1).forEach(moment -> tell(clock, moment));
        return clock;
    }

    private static <S, E> void tell(Clock<S, E> clock, Moment<S, E, ?, ?> moment) {
        moment.own().ifPresent(own -> clock.stepped(own.node(), own.before(), own.event(), own.after()));
        moment.faults().stopped().forEach(clock::stopped);
    }

    private void remember() {
        past.push(new Earlier<>(List.copyOf(moments), base, current, Map.copyOf(requests)));
    }

    /** Whether there is something to undo. */
    public boolean canUndo() {
        return !past.isEmpty();
    }

    /** Restores the scenario before the last {@link #take}, {@link #run} or {@link #follow}. Returns its current state. */
    public int undo() {
        Earlier<S, E, M, G> earlier = past.pop();
        moments.clear();
        moments.addAll(earlier.moments);
        requests.clear();
        requests.putAll(earlier.requests);
        base = earlier.base;
        current = earlier.current;
        return current;
    }

    /** Keeps only the first states. */
    private void back(int states) {
        moments.subList(states, moments.size()).clear();
        base = Math.min(base, states);
        current = Math.min(current, states - 1);
        requests.keySet().removeIf(state -> state >= states);
    }

    // Links.

    /**
     * The scenario as a short text, for a link: the number of states from the trace, and a {@link Digest} of each later
     * event, after the command in parentheses if it is a request. Empty if this is the trace itself.
     */
    public String link() {
        if (moments.size() == base && base == recorded.size()) {
            return "";
        }
        StringBuilder link = new StringBuilder().append(base).append('.');
        for (int i = base; i < moments.size(); i++) {
            if (requests.containsKey(i)) {
                link.append('(').append(requests.get(i).name()).append(')');
            }
            link.append(Digest.of(moments.get(i).event().orElseThrow()));
        }
        return link.toString();
    }

    /**
     * Replaces this scenario by that of a link.
     *
     * @throws BadInputException if it does not fit this trace. Then the scenario ends before the first impossible step
     */
    public void follow(String link) {
        remember();
        moments.clear();
        requests.clear();
        moments.addAll(recorded);
        base = recorded.size();
        current = base - 1;
        if (link.isEmpty()) {
            return;
        }
        int at = link.indexOf('.') + 1;
        String states = link.substring(0, Math.max(0, at - 1));
        if (!states.matches("[1-9][0-9]{0,8}") || Integer.parseInt(states) > recorded.size()) {
            throw new BadInputException("the link does not fit this trace");
        }
        back(Integer.parseInt(states));
        Clock<S, E> clock = clock();
        while (at < link.length()) {
            int end = link.charAt(at) == '(' ? link.indexOf(')', at) : -1;
            Command command = new Command(end > at + 1 ? link.substring(at + 1, end) : "-");
            at = Math.max(at, end + 1);
            String digest = link.substring(at, Math.min(at + Digest.LENGTH, link.length()));
            Choice<E, M> next = cluster.choices(now(), clock, command).stream()
                    .filter(choice -> Digest.of(cluster.event(choice)).equals(digest))
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(
                            "the link does not fit this trace: its step " + moments.size() + " is not possible"));
            take(next, command);
            tell(clock, now());
            at += Digest.LENGTH;
        }
    }

    // The result.

    /** The number of states. */
    public int size() {
        return moments.size();
    }

    /** The first state in which a property is violated. */
    public OptionalInt violatedAt() {
        for (int i = 0; i < moments.size(); i++) {
            if (moments.get(i).violated().isPresent()) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** The name of the property that the step to a state violates. */
    public Optional<String> violated(int state) {
        return moments.get(state).violated();
    }

    /**
     * This scenario as a trace, which can be replayed if it is complete.
     *
     * @param from the index of its first state
     */
    public Trace trace(int from) {
        List<Trace.State> states = moments.subList(from, moments.size()).stream()
                .map(cluster::state)
                .toList();
        boolean isRefused = header.refusedAt().isPresent() && header.refusedAt().getAsInt() < base;
        return new Trace(
                new Trace.Header(
                        header.spec(),
                        "what-if",
                        "What if? " + header.description(),
                        header.constants(),
                        isRefused ? header.refusedAt() : OptionalInt.empty()),
                List.of("network", "nodes"),
                states,
                OptionalInt.empty());
    }
}
