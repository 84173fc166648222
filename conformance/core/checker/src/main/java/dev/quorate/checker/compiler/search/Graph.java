package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Disjuncts;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.liveness.StateGraph;
import dev.quorate.checker.compiler.search.Block.Ending;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Values;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.io.BinIO;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongArrays;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a search has found. Of most states it keeps only the fingerprint and how they were reached, from which a path is
 * computed again. For liveness it keeps all states and steps, on disk if they need too much memory.
 */
final class Graph implements StateGraph {
    final States states;
    final Fingerprints seen;

    /** Whether no state is dropped. */
    final boolean keepsStates;

    final boolean keepsEdges;
    final @Nullable GraphFile file;

    private final Consumer<Machine> makeRoom;
    private final List<Disjuncts.Label> actions;

    /** For each action, its successors, and those that were new. */
    private final long[] generatedBy;

    private final long[] distinctBy;

    private final int width;
    private final int[] buffer;

    /** For each state, how many states ago its parent was found, and which of its successors it is. */
    private final Ints trail;

    private final Ints firstSteps;
    private final Ints targets;

    /** The first state of each level, from level 1 on. */
    private final LongArrayList levels = LongArrayList.of(0);

    /** Under a VIEW or a SYMMETRY: the successors that differ from the states that stand for them. */
    private final States actual;

    /** Then for each step, the number of its successor among these, or -1. */
    private final Ints actualByStep;

    /** Then for each state, the two halves of a hash of all its variables. */
    private final Ints wholeHashes;

    private final Values values;
    private final boolean mayMerge;
    private boolean hasMerged;
    private long generated;

    /** The state that a check of liveness looks at, or -1. */
    private int loaded = -1;

    /** For the first states, how many were known after each had been expanded. */
    private final IntArrayList foundAfter = new IntArrayList();

    private @Nullable Ending ending;

    /**
     * An empty graph.
     *
     * @param bytes the memory of the whole search
     * @param makeRoom is called before a state is loaded into a machine, because that may make values
     */
    Graph(
            Translation model,
            boolean hasSymmetry,
            Disk disk,
            long bytes,
            Consumer<Machine> makeRoom,
            @Nullable GraphFile file) {
        this.file = file;
        actions = model.actions();
        generatedBy = new long[actions.size()];
        distinctBy = new long[actions.size()];
        this.makeRoom = makeRoom;
        width = model.spec().variables().size();
        buffer = new int[width];
        keepsEdges = !model.liveness().isEmpty() || file != null;
        keepsStates = keepsEdges || model.isSequential();
        mayMerge = hasSymmetry || model.shown().length < width;
        values = model.spec().values();
        states = new States(width, values, disk);
        actual = new States(width, values, disk);
        actualByStep = new Ints(disk, bytes / 32);
        wholeHashes = new Ints(disk, bytes / 32);
        seen = new Fingerprints(disk, bytes / 3, keepsEdges);
        trail = new Ints(disk, bytes / 16);
        firstSteps = new Ints(disk, bytes / 16);
        targets = new Ints(disk, bytes / 4);
    }

    long generated() {
        return generated;
    }

    /** Whether any state has a successor. */
    boolean hasSteps() {
        return generated > generatedBy[0];
    }

    /** @param next the first state that is not expanded */
    Statistics statistics(long next) {
        List<Statistics.Count> counts = IntStream.range(0, actions.size())
                .mapToObj(i -> new Statistics.Count(actions.get(i), generatedBy[i], distinctBy[i]))
                .toList();
        return new Statistics(
                generated,
                states.size(),
                states.size() - (ending == null ? next : ending.state() + 1),
                depth(),
                counts,
                0);
    }

    Block newBlock() {
        return new Block(width, actions.size());
    }

    @Nullable
    Ending ending() {
        return ending;
    }

    /** Whether one state stands for another. A cycle among such states need not be a behaviour, nor the other way round. */
    boolean hasMerged() {
        return hasMerged;
    }

    /** Says that all further states belong to the next level. */
    void beginLevel() {
        levels.add(states.size());
    }

    /** The level that is being expanded. */
    int level() {
        return levels.size() - 1;
    }

    /** The first state after that level. */
    long endOfLevel() {
        return levels.getLong(level());
    }

    /** The number of levels that have a state. */
    int depth() {
        return levels.size() - (levels.getLong(levels.size() - 1) == states.size() ? 1 : 0);
    }

    /** Enters the candidates of a block, and takes them out of it. Returns whether the search goes on. */
    boolean enter(Block block) {
        int[] candidates = block.candidates;
        for (int i = 0; i < block.size && ending == null; i++) {
            int at = i * block.stride;
            long parent = block.first + candidates[at + Block.PARENT];
            int note = candidates[at + Block.NOTE];
            int known = note >= 0 ? note : seen.add(block.prints[i], (int) states.size());
            Problem problem = note == Block.SUSPECT ? block.suspicions.remove() : null;
            if (keepsEdges) {
                addStep(parent, known, candidates, at + Block.STATE);
            }
            if (file != null && parent >= 0) {
                file.step(parent, known == Fingerprints.ABSENT ? states.size() : known, candidates[at + Block.ACTION]);
            }
            if (known == Fingerprints.ABSENT) {
                distinctBy[candidates[at + Block.ACTION]]++;
                trail.add(parent < 0 ? 0 : Math.toIntExact(states.size() - parent));
                trail.add(candidates[at + Block.ORDINAL]);
                states.add(candidates, at + Block.STATE);
                if (file != null) {
                    file.state(states.size() - 1, states.get(states.size() - 1), parent < 0);
                }
                if (problem != null) {
                    ending = new Ending(problem, parent, states.get(states.size() - 1));
                    block.generated = candidates[at + Block.GENERATED];
                }
            }
        }
        generated += block.generated;
        Arrays.setAll(generatedBy, i -> generatedBy[i] + block.generatedBy[i]);
        Arrays.fill(block.generatedBy, 0);
        ending = ending != null ? ending : block.ending;
        block.size = 0;
        block.generated = 0;
        return ending == null;
    }

    private void addStep(long parent, int known, int[] candidates, int start) {
        boolean differs = mayMerge && differs(known, candidates, start);
        hasMerged |= differs;
        if (parent < 0 || (known == parent && !differs)) {
            return;
        }
        while (firstSteps.size() <= parent) {
            firstSteps.add(Math.toIntExact(targets.size()));
        }
        if (mayMerge) {
            actualByStep.add(differs ? (int) actual.size() : -1);
        }
        if (differs) {
            actual.add(candidates, start);
        }
        targets.add(known == Fingerprints.ABSENT ? (int) states.size() : known);
    }

    private boolean differs(int known, int[] candidates, int start) {
        long hash = 0;
        for (int i = 0; i < width; i++) {
            hash += Hashes.at(i, values.hash(candidates[start + i]));
        }
        if (known == Fingerprints.ABSENT) {
            wholeHashes.add((int) hash);
            wholeHashes.add((int) (hash >>> 32));
            return false;
        }
        return wholeHashes.get(2L * known) != (int) hash || wholeHashes.get(2L * known + 1) != (int) (hash >>> 32);
    }

    long bytesInMemory() {
        return states.bytesInMemory() + actual.bytesInMemory();
    }

    /** Puts the states on disk, but those that are expanded next. */
    void spill(long next) {
        states.spill(next);
        actual.spill(actual.size());
    }

    /** Replaces the values in memory, for a collection of the heap. */
    void moveValues(IntUnaryOperator move) {
        states.moveValues(move);
        actual.moveValues(move);
    }

    void save(DataOutput out) throws IOException {
        out.writeLong(generated);
        out.writeBoolean(hasMerged);
        out.writeInt(levels.size());
        BinIO.storeLongs(levels.toLongArray(), out);
        BinIO.storeLongs(generatedBy, out);
        BinIO.storeLongs(distinctBy, out);
        for (Ints list : List.of(trail, firstSteps, targets, actualByStep, wholeHashes)) {
            list.save(out);
        }
        seen.save(out);
        states.save(out);
        actual.save(out);
    }

    /** @param afterPage makes room for further states */
    void load(DataInput in, Runnable afterPage) throws IOException {
        generated = in.readLong();
        hasMerged = in.readBoolean();
        levels.size(in.readInt());
        BinIO.loadLongs(in, levels.elements(), 0, levels.size());
        BinIO.loadLongs(in, generatedBy);
        BinIO.loadLongs(in, distinctBy);
        for (Ints list : List.of(trail, firstSteps, targets, actualByStep, wholeHashes)) {
            list.load(in);
        }
        seen.load(in);
        states.load(in, afterPage);
        actual.load(in, afterPage);
    }

    /** The states from an initial one to this one; none for a negative number. */
    List<int[]> pathTo(long state, Steps steps) {
        if (keepsStates) {
            return keptPathTo(state);
        }
        List<int[]> path = new ArrayList<>();
        for (long at : numbersTo(state)) {
            int[] before = path.isEmpty() ? new int[width] : path.getLast();
            path.add(steps.successor(before, path.size(), trail.get(2 * at + 1)));
        }
        return path;
    }

    /** The same if no state is dropped. */
    List<int[]> keptPathTo(long state) {
        return Arrays.stream(numbersTo(state)).mapToObj(states::get).collect(Collectors.toCollection(ArrayList::new));
    }

    private long[] numbersTo(long state) {
        LongArrayList numbers = new LongArrayList();
        for (long at = state; at >= 0; at = trail.get(2 * at) == 0 ? -1 : at - trail.get(2 * at)) {
            numbers.add(at);
        }
        return LongArrays.reverse(numbers.toLongArray());
    }

    @Override
    public int size() {
        return (int) states.size();
    }

    @Override
    public int initialStates() {
        return (int) levels.getLong(1);
    }

    @Override
    public int firstStep(int state) {
        return state < firstSteps.size() ? firstSteps.get(state) : (int) targets.size();
    }

    @Override
    public int target(int step) {
        return targets.get(step);
    }

    @Override
    public void loadState(Machine machine, int state) {
        loaded = state;
        makeRoom.accept(machine);
        machine.setState(states.copy(state, buffer), 0, levelOf(state));
    }

    /** Ends a check of liveness. */
    void unload() {
        loaded = -1;
        foundAfter.clear();
    }

    /**
     * The number of states that wait behind the one that is being expanded. A temporal formula gets the number from when
     * its state had just been expanded, as in TLC. Trace specs rely on that.
     */
    long queueBehind(long expanded) {
        if (loaded < 0) {
            return Math.max(0, states.size() - expanded - 1);
        }
        for (int state = foundAfter.size(); state <= loaded; state++) {
            int found = state == 0 ? initialStates() : foundAfter.getInt(state - 1);
            for (int step = firstStep(state); step < firstStep(state + 1); step++) {
                found = Math.max(found, target(step) + 1);
            }
            foundAfter.add(found);
        }
        return foundAfter.getInt(loaded) - loaded - 1L;
    }

    int levelOf(long state) {
        int found = Arrays.binarySearch(levels.elements(), 0, depth(), state);
        return found >= 0 ? found + 1 : ~found;
    }

    @Override
    public void loadStep(Machine machine, int state, int step) {
        int other = hasMerged && step != STUTTER ? actualByStep.get(step) : -1;
        int target = step == STUTTER ? state : target(step);
        machine.setNext(other >= 0 ? actual.copy(other, buffer) : states.copy(target, buffer), 0, Variables.ALL);
    }
}
