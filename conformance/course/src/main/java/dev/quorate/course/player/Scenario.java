package dev.quorate.course.player;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Choice;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.binding.WorldCodec;
import dev.quorate.harness.time.Clock;
import dev.quorate.harness.trace.Clients;
import dev.quorate.harness.trace.Scenes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A trace that its reader continues from any state, with the Java code of the protocol. After each step, it checks the
 * properties that the simulator checks.
 *
 * <p>A move is the line of an {@link Offer}, or {@code stabilize} (the messages arrive, until none is left), or {@code
 * run} (timers expire, too).
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 * @param <G> the ghost variables
 */
public final class Scenario<S, E, M, G> {
    private static final String RUN = "run";
    private static final String STABILIZE = "stabilize";
    private static final String PROPOSE = "propose ";

    private final Trace original;
    private final WorldCodec<S, E, M> codec;
    private final List<Cluster<S, E, M, G>> recorded;

    /** The states from the beginning: first some of the trace, and then those of the moves. */
    private final List<Cluster<S, E, M, G>> moments = new ArrayList<>();

    /** The first moments as states of a trace. To convert all of them after each move would keep the reader waiting. */
    private final List<Trace.State> converted = new ArrayList<>();

    private final List<Move> moves = new ArrayList<>();

    /** The index of the current state. The next move replaces all later states. */
    private int current;

    /**
     * A move that the reader has made.
     *
     * @param first the index of its first state
     * @param steps the number of its states. The last ones are gone if the reader has gone back and made another move
     */
    private record Move(String line, int first, int steps) {}

    private Scenario(Trace trace, World<S, E, M, G> world) {
        original = trace;
        codec = new WorldCodec<>(world.binding());
        recorded = new Recording<>(world).read(trace);
        follow("");
    }

    /**
     * The scenario of a trace. It ends before a state that the Java code cannot represent.
     *
     * @throws BadInputException if no Java code is bound to the spec of the trace
     */
    public static Scenario<?, ?, ?, ?> of(Trace trace) {
        return of(trace, property -> true);
    }

    /** The same, but only the properties with some names are checked. */
    public static Scenario<?, ?, ?, ?> of(Trace trace, Predicate<String> checked) {
        return new Scenario<>(
                trace, Recording.world(trace, binding(trace.header().spec())).checkingOnly(checked));
    }

    /** A new cluster of a protocol, whose nodes are n1, n2 and so on. */
    public static Scenario<?, ?, ?, ?> afresh(String spec, int size) {
        Map<String, Value> constants = Map.of(
                "Node",
                Value.set(IntStream.rangeClosed(1, size)
                        .mapToObj(i -> Value.model("n" + i))
                        .toList()));
        Trace.Header header = new Trace.Header(
                spec, "what-if", "A new cluster of " + size + " nodes", constants, OptionalInt.empty());
        return initial(header, binding(spec).world(constants));
    }

    private static <S, E, M, G> Scenario<S, E, M, G> initial(Trace.Header header, World<S, E, M, G> world) {
        Map<String, Value> values = new WorldCodec<>(world.binding()).variables(Cluster.initial(world));
        return new Scenario<>(Trace.of(header, List.of(values), OptionalInt.empty()), world);
    }

    private static Binding<?, ?, ?> binding(String spec) {
        return Binding.of(spec).orElseThrow(() -> new BadInputException("there is no Java code for the spec " + spec));
    }

    // Moves.

    private Cluster<S, E, M, G> now() {
        return moments.get(current);
    }

    /**
     * Goes to a state.
     *
     * @throws BadInputException if the Java code cannot represent it
     */
    public void goTo(int state) {
        if (state >= moments.size()) {
            throw new BadInputException("only a faulty protocol reaches this state; go back to an earlier step");
        }
        current = state;
    }

    /** The index of the current state. */
    public int current() {
        return current;
    }

    /** The moves at nodes, links and messages that are possible in the current state, if clients ask for this command. */
    public List<Offer<E, M>> offers(Command command) {
        return Offers.of(settled(), clock(current + 1), command);
    }

    /** A reader may go back to the middle of a crash. Its connections break before the next move. */
    private Cluster<S, E, M, G> settled() {
        return last(now().andForced());
    }

    /** The value of the message that an offer is about. */
    public Optional<Value> message(Offer<E, M> offer) {
        return offer.message().map(codec::messageValue);
    }

    /**
     * Makes a move in the current state, and goes to its last state.
     *
     * @return sentences that say why a run has stopped; empty for other moves
     * @throws BadInputException if the move is not possible. Then nothing has changed
     */
    public String take(String line) {
        Run.Result<S, E, M, G> result;
        try {
            result = line.equals(RUN) ? Run.of(now(), clock(current + 1)) : new Run.Result<>(steps(line), "");
        } catch (BadInputException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new BadInputException("the Java code fails here, because it was not meant for this state: " + e, e);
        }
        if (!result.steps().isEmpty()) {
            keep(current + 1);
            moves.add(new Move(line, moments.size(), result.steps().size()));
            moments.addAll(result.steps());
            current = moments.size() - 1;
        }
        return result.reason();
    }

    private List<Cluster<S, E, M, G>> steps(String line) {
        List<Cluster<S, E, M, G>> states = now().andForced();
        if (line.equals(STABILIZE)) {
            while (states.size() <= Run.MOST_STEPS && last(states).nextArrival().isPresent()) {
                int next = states.size();
                add(last(states).nextArrival().orElseThrow(), states);
                if (states.get(next).violated().isPresent()) {
                    break;
                }
            }
        } else {
            String command = line.startsWith(PROPOSE) ? line.substring(line.lastIndexOf(' ') + 1) : "";
            offers(new Command(command.isEmpty() ? "-" : command)).stream()
                    .filter(offer -> offer.line().equals(line))
                    .findFirst()
                    .orElseThrow(() -> new BadInputException('"' + line + "\" is not possible after step " + current))
                    .choices()
                    .forEach(choice -> add(choice, states));
        }
        return states.subList(1, states.size());
    }

    private void add(Choice<E, M> choice, List<Cluster<S, E, M, G>> states) {
        states.addAll(last(states).after(choice).andForced());
    }

    private static <T> T last(List<T> list) {
        return list.getLast();
    }

    /** The timers after the first states. They have expired only where the cluster ran by itself. */
    private Clock<S, E, M> clock(int states) {
        Clock<S, E, M> clock = new Clock<>(moments.get(0));
        boolean runs = false;
        int move = 0;
        for (int i = 1; i < states; i++) {
            if (move < moves.size() && moves.get(move).first() == i) {
                runs = moves.get(move++).line().equals(RUN);
            }
            if (runs) {
                clock.next(Run.PATIENCE);
            }
            clock.reached(moments.get(i));
        }
        return clock;
    }

    /** Keeps only the first states. */
    private void keep(int states) {
        moments.subList(states, moments.size()).clear();
        converted.subList(Math.min(states, converted.size()), converted.size()).clear();
        moves.removeIf(move -> move.first() >= states);
        current = Math.min(current, states - 1);
    }

    /** The number of states that come from the trace. */
    private int base() {
        return moves.isEmpty() ? moments.size() : moves.get(0).first();
    }

    // Links.

    /**
     * The scenario as a text for a link, such as {@code 21;crash n1;run@7;heal}: the number of states from the trace, and
     * the moves. A move that was cut short says how many of its steps remain. Empty if this is the trace itself.
     */
    public String link() {
        if (moves.isEmpty() && moments.size() == recorded.size()) {
            return "";
        }
        StringBuilder link = new StringBuilder().append(base());
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            int left = (i + 1 < moves.size() ? moves.get(i + 1).first() : moments.size()) - move.first();
            link.append(';').append(move.line()).append(left < move.steps() ? "@" + left : "");
        }
        return link.toString();
    }

    /**
     * Replaces this scenario by that of a link.
     *
     * @throws BadInputException if it does not fit this trace. Then the scenario ends before the first impossible move
     */
    public void follow(String link) {
        moves.clear();
        converted.clear();
        moments.clear();
        moments.addAll(recorded);
        current = recorded.size() - 1;
        if (link.isEmpty()) {
            return;
        }
        List<String> parts = List.of(link.split(";", -1));
        keep(number(parts.get(0), recorded.size()));
        for (String part : parts.subList(1, parts.size())) {
            int first = moments.size();
            int at = part.indexOf('@');
            take(at < 0 ? part : part.substring(0, at));
            if (at >= 0) {
                keep(first + number(part.substring(at + 1), moments.size() - first));
            }
        }
    }

    private static int number(String text, int most) {
        if (!text.matches("[1-9][0-9]{0,8}") || Integer.parseInt(text) > most) {
            throw new BadInputException("the link does not fit this trace");
        }
        return Integer.parseInt(text);
    }

    // The result.

    /** The number of states. */
    public int size() {
        return moments.size();
    }

    /** The first state in which a property is violated. */
    public OptionalInt violatedAt() {
        return IntStream.range(0, moments.size())
                .filter(i -> moments.get(i).violated().isPresent())
                .findFirst();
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
        convert();
        List<Trace.State> states = new ArrayList<>(converted);
        for (int i = 0; i < base(); i++) {
            states.set(
                    i,
                    new Trace.State(
                            original.states().get(i).event(), states.get(i).values()));
        }
        Trace.Header header = original.header();
        boolean isRefused = header.refusedAt().isPresent() && header.refusedAt().getAsInt() < base();
        Trace whole = Clients.addTo(new Trace(
                new Trace.Header(
                        header.spec(),
                        "what-if",
                        header.description(),
                        header.constants(),
                        isRefused ? header.refusedAt() : OptionalInt.empty()),
                Scenes.VARIABLES,
                states,
                OptionalInt.empty()));
        return new Trace(whole.header(), whole.variables(), whole.states().subList(from, states.size()), whole.loop());
    }

    /** Converts the new moments. A scene also depends on the moment before it. */
    private void convert() {
        int known = converted.size();
        int first = Math.max(0, known - 1);
        List<Trace.State> more = Scenes.of(
                moments.subList(first, size()), clock(size()).elections().subList(first, size()));

        converted.addAll(more.subList(known - first, more.size()));
    }
}
