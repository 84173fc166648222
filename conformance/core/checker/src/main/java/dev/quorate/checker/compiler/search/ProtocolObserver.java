package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.StepRecorder;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/**
 * Shows a {@link StepRecorder} only what is new to it. A graph with millions of edges has a few thousand local steps,
 * and their hashes tell which edges repeat one.
 */
final class ProtocolObserver implements Observer {
    /** The numbers that are kept of each step of the current state. */
    private static final int EVENT = 0;

    private static final int NODES = 1;
    private static final int NETWORK = 2;
    private static final int IS_WITHIN = 3;
    private static final int STRIDE = 4;

    private final StepRecorder recorder = new StepRecorder();
    private final Values values;
    private final Trees trees;
    private final int nodesIndex;
    private final int networkIndex;
    private final int eventIndex;
    private final int nodeField;
    private final int toField;
    private final LongOpenHashSet seen = new LongOpenHashSet();

    /** For each local step, the hashes of the messages that were in the network whenever it was taken. */
    private final Long2ObjectOpenHashMap<long[]> alwaysThere = new Long2ObjectOpenHashMap<>();

    private final IntArrayList steps = new IntArrayList();
    private int nodes;
    private int network;
    private long place;
    private long edges;
    private long environmentEdges;

    ProtocolObserver(Spec spec) {
        values = spec.values();
        trees = new Trees(values);
        nodesIndex = variable(spec, "nodes");
        networkIndex = variable(spec, "network");
        eventIndex = variable(spec, "event");
        nodeField = values.string("node");
        toField = values.string("to");
    }

    static int variable(Spec spec, String name) {
        int index = spec.variables().names().indexOf(name);
        if (index < 0) {
            throw new BadInputException(
                    "the spec has no variable \"" + name + "\"; `quorate conform` needs the variables"
                            + " nodes, network and event. To check code against any other spec, use"
                            + " Quorate.spec(...).isFollowedBy(...) in a JUnit test");
        }
        return index;
    }

    @Override
    public SpecSteps steps() {
        return recorder.steps(edges, environmentEdges);
    }

    @Override
    public void begin(long state, boolean isInitial, Machine machine) {
        nodes = machine.now(nodesIndex);
        network = machine.now(networkIndex);
        place = state + 1;
        steps.clear();
        int names = Functions.domain(values, nodes);
        boolean isNew = false;
        for (int i = 0; i < values.size(names); i++) {
            isNew |= areNew(values.part(names, i), values.part(nodes, i + 1));
        }
        if (isInitial) {
            recorder.addInitial(mappings(nodes));
        }
        if (isNew) {
            recorder.addStates(mappings(nodes), trees.tree(network), place);
        }
    }

    /** Notes a node's state, and the messages that can arrive there. Returns whether any of this is new. */
    private boolean areNew(int name, int state) {
        long key = pair(values.hash(name), values.hash(state));
        boolean isNew = seen.add(key);
        boolean isSet = Values.isListed(network);
        if (!isSet && !Values.isTable(network)) {
            return true;
        }
        for (int i = isSet ? 0 : 1; i < values.size(network); i++) {
            int message =
                    isSet ? values.part(network, i) : Functions.peek(values, values.part(network, i), Values.small(1));
            int to = message == 0 ? 0 : Functions.peek(values, message, toField);
            if (message != 0 && (to == name || Values.isListed(to))) {
                isNew |= seen.add(pair(key, values.hash(message)));
            }
        }
        return isNew;
    }

    @Override
    public void step(Machine machine, boolean isWithin) {
        steps.add(machine.next(eventIndex));
        steps.add(machine.next(nodesIndex));
        steps.add(machine.next(networkIndex));
        steps.add(isWithin ? 1 : 0);
    }

    @Override
    public void end() {
        int[] all = steps.elements();
        for (int at = 0; at < steps.size(); at += STRIDE) {
            int event = all[at + EVENT];
            int acting = Functions.peek(values, event, nodeField);
            int before = Functions.peek(values, nodes, acting);
            edges += all[at + IS_WITHIN];
            environmentEdges += acting == 0 ? all[at + IS_WITHIN] : 0;
            boolean isFirst = true;
            for (int other = 0; other < at && isFirst; other += STRIDE) {
                isFirst = all[other + EVENT] != event;
            }
            if (isFirst) {
                look(at, acting, before);
            }
        }
    }

    /** Looks at all steps with the event of this one. */
    private void look(int first, int acting, int before) {
        int[] all = steps.elements();
        int event = all[first + EVENT];
        long local = pair(values.hash(event), values.hash(before));
        long key = local;
        boolean isWithin = false;
        boolean isStrange = acting != 0 && before == 0;
        for (int at = first; at < steps.size(); at += STRIDE) {
            if (all[at + EVENT] == event) {
                isWithin |= all[at + IS_WITHIN] == 1;
                isStrange |= changesOthers(all[at + NODES], acting);
                key = pair(
                        key,
                        pair(values.hash(Functions.peek(values, all[at + NODES], acting)), change(all[at + NETWORK])));
            }
        }
        if (isStrange || (acting != 0 && isNew(key))) {
            List<StepRecorder.After> outcomes = new ArrayList<>();
            for (int at = first; at < steps.size(); at += STRIDE) {
                if (all[at + EVENT] == event) {
                    outcomes.add(new StepRecorder.After(mappings(all[at + NODES]), trees.tree(all[at + NETWORK])));
                }
            }
            recorder.addSteps(mappings(nodes), trees.tree(network), trees.tree(event), outcomes, place);
        }
        if (isWithin && acting != 0 && seen.add(~local)) {
            recorder.addWithin(trees.tree(before), trees.tree(event));
        }
    }

    private boolean changesOthers(int after, int acting) {
        if (after == nodes || Functions.domain(values, after) != values.part(nodes, 0)) {
            return after != nodes;
        }
        for (int i = 1; i < values.size(nodes); i++) {
            if (values.part(nodes, i) != values.part(after, i) && values.part(values.part(nodes, 0), i - 1) != acting) {
                return true;
            }
        }
        return false;
    }

    /** The hash of a set is a sum over its elements. So the difference depends only on those that come and go. */
    private long change(int after) {
        return Values.isListed(network | after)
                ? values.hash(after) - values.hash(network)
                : pair(values.hash(network), values.hash(after));
    }

    /** Whether a step is new, or is taken without one of the messages that had always been there. */
    private boolean isNew(long step) {
        long[] known = alwaysThere.get(step);
        boolean isMissing = known == null;
        for (int i = 0; known != null && i < known.length; i++) {
            isMissing |= !isThere(known[i]);
        }
        if (known == null) {
            int[] messages = Values.isListed(network) ? Listing.elements(values, network) : new int[0];
            alwaysThere.put(
                    step, Arrays.stream(messages).mapToLong(values::hash).toArray());
        } else if (isMissing) {
            alwaysThere.put(step, Arrays.stream(known).filter(this::isThere).toArray());
        }
        return isMissing;
    }

    private boolean isThere(long message) {
        for (int i = 0; i < values.size(network); i++) {
            if (values.hash(values.part(network, i)) == message) {
                return true;
            }
        }
        return false;
    }

    private Map<Value, Value> mappings(int function) {
        Map<Value, Value> mappings = new LinkedHashMap<>();
        int names = Functions.domain(values, function);
        for (int i = 0; i < values.size(names); i++) {
            mappings.put(trees.tree(values.part(names, i)), trees.tree(values.part(function, i + 1)));
        }
        return mappings;
    }

    private static long pair(long first, long second) {
        return Hashes.stir(Hashes.stir(first) + second);
    }

    @Override
    public void moveValues(IntUnaryOperator move) {
        // Between two states, it keeps only hashes and trees.
    }
}
