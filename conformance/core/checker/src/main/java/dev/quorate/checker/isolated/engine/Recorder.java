package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.Arrival;
import dev.quorate.checker.graph.SpecSteps.NetworkChange;
import dev.quorate.checker.graph.SpecSteps.NodeState;
import dev.quorate.checker.graph.SpecSteps.Outcome;
import dev.quorate.checker.graph.SpecSteps.Step;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Layout.Variable;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records the local steps of a spec with the variables {@code nodes}, {@code network} and {@code event}, so that code
 * can be checked against them. The engine evaluates each local step only once, so it is recorded only once.
 */
final class Recorder {
    private final Layout layout;
    private final Variable nodes;
    private final Variable network;
    private final Variable event;
    private final Object[] names;
    private final List<Entry> entries = new ArrayList<>();
    private final Set<NodeState> starts = new LinkedHashSet<>();

    /** Each state of a node, in the order of the search, and the state in the graph where it occurred first. */
    private final Long2LongLinkedOpenHashMap states = new Long2LongLinkedOpenHashMap();

    /** Each message that can arrive at a node in some state, and the state in the graph where that happened first. */
    private final Long2LongLinkedOpenHashMap arrivals = new Long2LongLinkedOpenHashMap();

    /** For each state of a node and event, the part of the relation that defines the step. */
    private final Long2ObjectOpenHashMap<String> sources = new Long2ObjectOpenHashMap<>();

    /** For each state of a node and event, the new states of the node. */
    private final Long2ObjectOpenHashMap<int[]> outcomes = new Long2ObjectOpenHashMap<>();

    /** If the network has channels: the messages that can arrive next, which are the first on each channel. */
    private final ValueTable heads;

    private final Map<Integer, int[]> headsOf = new HashMap<>();
    private final Map<ValueTable, Map<Integer, Value>> trees = new HashMap<>();
    private long from;

    /** The steps within the model's constraints. */
    private long edges;

    private long environmentEdges;

    /** All outcomes that the spec allows for one event in one state of a node. */
    private record Entry(int before, int event, int network, List<Move> moves, long from) {}

    Recorder(Layout layout) {
        this.layout = layout;
        nodes = variable("nodes");
        network = variable("network");
        event = variable("event");
        if (!(nodes.shape() instanceof Shape.Composite function)) {
            throw new EngineRefusal("its variable nodes is no function that keeps its domain");
        }
        names = TlcValues.keys(function.sample());
        heads = new ValueTable("network", layout.symmetry.none(), false);
    }

    private Variable variable(String name) {
        for (Variable variable : layout.variables) {
            if (variable.name().toString().equals(name)) {
                return variable;
            }
        }
        throw new BadInputException("the spec has no variable \"" + name + "\"; `quorate conform` needs the variables"
                + " nodes, network and event. To check code against any other spec, use"
                + " Quorate.spec(...).isFollowedBy(...) in a JUnit test");
    }

    /** Called for each initial state within the model's constraints. */
    void begin(int[] state) {
        for (int i = 0; i < names.length; i++) {
            starts.add(new NodeState(name(i), tree(nodes.table(), state[nodes.first() + i]), 0));
        }
    }

    /** Called before the steps of a state are recorded. */
    void expand(int[] state, long fingerprint) {
        from = fingerprint;
        for (int i = 0; i < names.length; i++) {
            states.putIfAbsent((long) state[nodes.first() + i] << Byte.SIZE | i, fingerprint);
        }
        int inNetwork = state[network.first()];
        boolean isSet = network.table() instanceof SetTable;
        int[] arriving = isSet ? ((SetTable) network.table()).members(inNetwork) : headsIn(inNetwork);
        ValueTable messages = isSet ? ((SetTable) network.table()).elements : heads;
        for (int message : arriving) {
            Object to = TlcValues.field(messages.value(message), "to");
            for (int i = 0; i < names.length; i++) {
                if (to == null || to.equals(names[i]) || TlcValues.isSet(to)) {
                    long place = (long) state[nodes.first() + i] << Byte.SIZE | i;
                    arrivals.putIfAbsent(place << 28 | message, fingerprint);
                }
            }
        }
    }

    private int[] headsIn(int channels) {
        return headsOf.computeIfAbsent(channels, number -> {
            List<Integer> found = new ArrayList<>();
            Object value = network.table().value(number);
            for (Object sequence : TlcValues.values(value)) {
                Object[] messages = TlcValues.values(sequence);
                if (messages.length > 0) {
                    found.add(heads.number((tlc2.value.impl.Value) messages[0]));
                }
            }
            return found.stream().mapToInt(Integer::intValue).toArray();
        });
    }

    /**
     * Records the steps from a state that one part of the relation defines.
     *
     * @param source names the part
     * @param tracker what the evaluation has seen. It must include the acting node, because the code sees that, too.
     */
    void record(String source, ReadTracker tracker, Move[] moves) {
        int[] state = tracker.state();
        Map<Long, List<Move>> byEvent = new LinkedHashMap<>();
        for (Move move : moves) {
            int happening = move.valueOf(event.first());
            if (happening < 0) {
                throw new EngineRefusal("a step without an event, at " + source);
            }
            Object node = TlcValues.field(event.table().value(happening), "node");
            int acting = node == null ? -1 : indexOf(node, source);
            for (int cell : move.cells()) {
                if (cell >= nodes.first() && cell < nodes.end() && cell != nodes.first() + acting) {
                    throw new EngineRefusal(
                            "a step that changes another node than the one it happens at, at " + source);
                }
            }
            if (acting >= 0) {
                tracker.cell(nodes.first() + acting).reveal();
                if (!(network.table() instanceof SetTable)) {
                    tracker.cell(network.first()).reveal();
                }
                move.isLocal = true;
                byEvent.computeIfAbsent(
                                (long) state[nodes.first() + acting] << Integer.SIZE | happening,
                                k -> new ArrayList<>())
                        .add(move);
            }
        }
        byEvent.forEach((key, same) -> {
            String known = sources.putIfAbsent((long) key, source);
            if (known != null && !known.equals(source)) {
                throw new EngineRefusal("one event has two meanings, at " + known + " and at " + source);
            }
            requireLocal(key, same, source);
            entries.add(new Entry((int) (key >>> Integer.SIZE), key.intValue(), state[network.first()], same, from));
        });
    }

    /** Checks that the outcomes at a node do not depend on the state of other nodes. */
    private void requireLocal(long key, List<Move> moves, String source) {
        int before = (int) (key >>> Integer.SIZE);
        int cell = nodes.first() + indexOf(TlcValues.field(event.table().value((int) key), "node"), source);
        int[] found = moves.stream()
                .mapToInt(move -> move.valueOf(cell) < 0 ? before : move.valueOf(cell))
                .toArray();
        int[] known = outcomes.putIfAbsent(key, found);
        if (known != null
                && Arrays.stream(found)
                        .noneMatch(result -> IntArrayList.wrap(known).contains(result))) {
            throw new EngineRefusal("what a node does depends on more than its own state and the event, at " + source);
        }
    }

    private int indexOf(Object node, String source) {
        for (int i = 0; i < names.length; i++) {
            if (names[i].equals(node)) {
                return i;
            }
        }
        throw new EngineRefusal("an event at " + node + ", which is not in the domain of nodes, at " + source);
    }

    /** Called for each step within the model's constraints. */
    void count(Move move) {
        move.isWithin = true;
        edges++;
        environmentEdges += move.isLocal ? 0 : 1;
    }

    /** Everything that was recorded. */
    SpecSteps steps() {
        List<NodeState> seen = new ArrayList<>();
        states.forEach((place, at) -> seen.add(new NodeState(name(place), stateAt(place), at)));
        ValueTable messages = network.table() instanceof SetTable sets ? sets.elements : heads;
        List<Arrival> arriving = new ArrayList<>();
        arrivals.forEach((key, at) -> {
            long place = key >>> 28;
            arriving.add(new Arrival(name(place), stateAt(place), tree(messages, (int) (key & (1 << 28) - 1)), at));
        });
        return new SpecSteps(
                List.copyOf(starts),
                entries.stream().map(this::step).toList(),
                seen,
                arriving,
                List.of(),
                List.of(),
                edges,
                environmentEdges);
    }

    private Value name(long place) {
        return TlcValues.toValue(names[(int) (place & 0xFF)]);
    }

    private Value stateAt(long place) {
        return tree(nodes.table(), (int) (place >>> Byte.SIZE));
    }

    private Step step(Entry entry) {
        List<Outcome> outcomes = new ArrayList<>();
        boolean isWithin = false;
        for (Move move : entry.moves) {
            isWithin |= move.isWithin;
            int after = entry.before;
            for (int cell = nodes.first(); cell < nodes.end(); cell++) {
                after = move.valueOf(cell) < 0 ? after : move.valueOf(cell);
            }
            outcomes.add(new Outcome(tree(nodes.table(), after), change(entry, move)));
        }
        return new Step(
                tree(nodes.table(), entry.before), tree(event.table(), entry.event), outcomes, isWithin, entry.from);
    }

    private NetworkChange change(Entry entry, Move move) {
        int whole = move.valueOf(network.first());
        if (whole >= 0 || !(network.table() instanceof SetTable sets)) {
            return new NetworkChange.Whole(
                    tree(network.table(), entry.network), tree(network.table(), whole < 0 ? entry.network : whole));
        }
        SetTable.Change change = move.changeOf(network.first());
        return new NetworkChange.Difference(set(sets, change.added()), set(sets, change.removed()), Set.of());
    }

    private Set<Value> set(SetTable sets, int[] elements) {
        return Arrays.stream(elements)
                .mapToObj(element -> tree(sets.elements, element))
                .collect(Collectors.toSet());
    }

    private Value tree(ValueTable table, int number) {
        return trees.computeIfAbsent(table, wanted -> new HashMap<>())
                .computeIfAbsent(number, wanted -> TlcValues.toValue(table.value(wanted)));
    }
}
