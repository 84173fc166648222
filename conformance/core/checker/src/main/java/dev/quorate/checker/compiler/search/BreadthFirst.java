package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.search.Block.Ending;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.values.Group;
import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.tlc.TimeLimit;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Searches all states, level by level, in the order of TLC with one worker. So it finds the same states and a shortest
 * counterexample, however many workers it has itself.
 */
final class BreadthFirst implements Checkpoints.Saved {
    final Graph graph;
    final Program program;

    private final Translation model;
    private final Options options;
    private final Memory memory;
    private final Heap heap;
    private final Surroundings surroundings;
    private final @Nullable Group group;
    private final @Nullable Observer observer;
    private final List<Worker> workers = new ArrayList<>();
    private final Deque<Block> spare = new ArrayDeque<>();
    private final SelfCheck selfCheck;
    private final Cycles cycles;
    private final Progress progress;
    private final boolean isSequential;

    /** The first state that is not expanded. */
    private long next = -1;

    /** The state at which the memos have last got another chance. */
    private long lastRetry;

    /** Whether one worker must do the next round alone. */
    private boolean mustBeAlone;

    /** When the progress was last reported, and the distinct states then. */
    private long reportedAt = System.nanoTime();

    private long reported;

    BreadthFirst(
            Translation model,
            @Nullable Group group,
            Options options,
            Memory memory,
            @Nullable Observer observer,
            @Nullable GraphFile file) {
        this.model = model;
        this.group = group;
        this.options = options;
        this.memory = memory;
        this.observer = observer;
        heap = model.spec().values().heap();
        surroundings = model.spec().surroundings();
        isSequential = model.isSequential();
        program = model.program(options.checksAll() ? Program.Mode.COMPILED : Program.Mode.TIERED);
        graph = new Graph(model, group != null, memory.disk, memory.bytes(), this::makeRoomFor, file);
        selfCheck = new SelfCheck(model, program);
        cycles = new Cycles(model, graph, options);
        progress = new Progress(options.progress());
        workers.add(new Worker(model, program, group, model.spec().values(), graph, observer));
        surroundings.watch(this::figures, this::path);
    }

    private Surroundings.Figures figures() {
        return new Surroundings.Figures(
                graph.generated(), graph.states.size(), graph.queueBehind(next), graph.depth(), 0);
    }

    private int[] path() {
        IntArrayList all = new IntArrayList();
        pathTo(Math.min(next, graph.states.size() - 1)).forEach(state -> all.addElements(all.size(), state));
        return all.toIntArray();
    }

    List<int[]> pathTo(long state) {
        return graph.pathTo(state, steps());
    }

    Steps steps() {
        return new Steps(model, program, model.spec().values());
    }

    /** Whether some states were left out. */
    boolean isCutShort() {
        return next < graph.states.size();
    }

    boolean hasFairBehaviour() {
        return cycles.hasFairBehaviour();
    }

    /** Searches up to the first problem. */
    Optional<Found> run(Optional<Checkpoints> checkpoints) {
        if (checkpoints.isEmpty() || !checkpoints.get().resume(this)) {
            expandAlone(new int[graph.states.width()], 0, 0);
            next = 0;
        }
        options.extras().listener().accept(statistics());
        LivenessSchedule schedule = new LivenessSchedule(options.livenessAfter());
        try (Crew crew = new Crew()) {
            while (goesOn() && next < graph.states.size()) {
                if (next == graph.endOfLevel()) {
                    graph.beginLevel();
                }
                int level = graph.level();
                long end = graph.endOfLevel();
                // The initial states have no steps yet.
                boolean isDue = schedule.isDue(end, level) && level > 1;
                while (goesOn() && next < end) {
                    checkpoints.filter(_ -> !surroundings.hasReadMachine()).ifPresent(file -> file.saveIfDue(this));
                    // The graph may be infinite. A fair cycle in a part of it is one in the whole.
                    Optional<Found> cycle = isDue ? cycles.find() : Optional.empty();
                    if (cycle.isPresent()) {
                        return cycle;
                    }
                    expand(crew, level, end);
                    // Where else a round ends depends on the workers.
                    boolean isFixed = isSequential || next % States.PAGE == 0;
                    isDue = isFixed && next < end && schedule.isOverdue(graph.states.size(), level);
                }
            }
        }
        Ending ending = graph.ending();
        if (ending != null) {
            return Optional.of(selfCheck.confirmed(found(ending)));
        }
        return isCutShort() && !surroundings.isExiting() ? Optional.empty() : cycles.findInAll();
    }

    private boolean goesOn() {
        return graph.ending() == null && !surroundings.isExiting() && graph.states.size() <= options.mostStates();
    }

    /** The way to a state after the search. The spec prints nothing meanwhile. */
    List<int[]> silentPathTo(long state) {
        surroundings.setMuted(true);
        model.spec().values().popTo(0);
        List<int[]> path = pathTo(state);
        surroundings.setMuted(false);
        return path;
    }

    private Found found(Ending ending) {
        List<int[]> trace = silentPathTo(ending.state());
        if (ending.last() != null) {
            trace.add(ending.last());
        }
        return new Found(ending.problem(), trace, ending.last() != null);
    }

    Statistics statistics() {
        return graph.statistics(next);
    }

    private String progress() {
        Statistics now = statistics();
        options.extras().listener().accept(now);
        double rate = (now.distinct() - reported) * 1e9 / (System.nanoTime() - reportedAt);
        reported = now.distinct();
        reportedAt = System.nanoTime();
        return String.format(
                "depth %d, %,d distinct states, %,d in the queue, %,.0f new per second",
                now.depth(), now.distinct(), now.queue(), rate);
    }

    @Override
    public void save(DataOutput out) throws IOException {
        out.writeLong(next);
        for (int action = 0; action < model.coverage().size(); action++) {
            out.writeBoolean(program.isCovered(action));
        }
        graph.save(out);
    }

    @Override
    public void load(DataInput in) throws IOException {
        next = in.readLong();
        for (int action = 0; action < model.coverage().size(); action++) {
            if (in.readBoolean()) {
                program.setCovered(action);
            }
        }
        graph.load(in, this::makeRoom);
        reported = graph.states.size();
    }

    /** Expands some of the next states. */
    private void expand(Crew crew, int level, long endOfLevel) {
        TimeLimit.check();
        progress.report(this::progress);
        makeRoom();
        if (next > 4 * lastRetry) {
            lastRetry = next;
            program.retryMemos();
        }
        if (!graph.keepsStates) {
            graph.states.dropBefore(next);
        }
        int count = (int) Math.min(endOfLevel - next, States.PAGE - next % States.PAGE);
        for (int i = 0; i < count && (options.checksAll() || (i == 0 && selfCheck.isDue())); i++) {
            selfCheck.compare(graph.states.get(next + i), level);
        }
        if (isSequential) {
            expandAlone(graph.states.page(next), graph.states.offset(next), level);
            next++;
            return;
        }
        Round round = new Round(next, count, level, graph, spare);
        int size = Math.min(threads(), (round.blocks() + 1) / 2);
        while (workers.size() < size) {
            workers.add(new Worker(model, program, group, heap.newValues(), graph, null));
        }
        heap.setShared(size > 1);
        crew.run(size, number -> round.work(workers.get(number)));
        heap.setShared(false);
        boolean isCutShort = round.isCutShort();
        next = round.end();
        if (isCutShort && graph.ending() == null) {
            // Unless the heap is nearly full, the block has needed much of it, or has printed something.
            mustBeAlone = !memory.isNearlyFull();
            workers.forEach(Worker::reset);
            makeRoom();
        }
    }

    private int threads() {
        if (observer != null || graph.file != null || mustBeAlone) {
            mustBeAlone = false;
            return 1;
        }
        return options.workers().orElse(Memory.freeCores());
    }

    /** Expands one state, and enters its successors as they come. */
    private void expandAlone(int[] page, int offset, int level) {
        Block block = spare.isEmpty() ? graph.newBlock() : spare.pop();
        block.clear(next);
        workers.getFirst().expand(block, page, offset, 1, level, graph::enter);
        graph.enter(block);
        spare.push(block);
    }

    /** Frees values, or puts states on disk, or else takes more memory. */
    private void makeRoom() {
        if (graph.bytesInMemory() > memory.bytes() / 8) {
            graph.spill(next);
        }
        if (!memory.isNearlyFull()) {
            return;
        }
        // If all states are kept, a collection alone frees little.
        if (graph.keepsStates ? memory.isShort(0) : memory.isWorthCollecting()) {
            collect();
            if (!memory.isRoomy() && memory.isShort(graph.bytesInMemory())) {
                graph.spill(next);
                collect();
            }
        }
        memory.grow();
    }

    /** The same during a check of liveness. */
    private void makeRoomFor(Machine machine) {
        if (memory.isNearlyFull()) {
            machine.reset();
            makeRoom();
        }
    }

    private void collect() {
        workers.forEach(Worker::reset);
        memory.collect(move -> {
            graph.moveValues(move);
            surroundings.moveValues(move);
            if (observer != null) {
                observer.moveValues(move);
            }
        });
    }
}
