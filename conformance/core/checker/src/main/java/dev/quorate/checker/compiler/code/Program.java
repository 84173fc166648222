package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.code.Node.Region;
import dev.quorate.checker.compiler.values.Heap;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Some terms, ready to run. Threads share a program, and each runs it with its own {@link Machine}. */
public final class Program {
    /** The interpreter's rounds of loops and calls after which bytecode is worth making: at least, and for each node. */
    private static final int LEAST_WORK = 100_000;

    private static final int WORK_PER_NODE = 30;

    /** How a program runs. */
    public enum Mode {
        /** In the interpreter, as it is written, and without memos. A failure knows its places. */
        PLAIN,
        /** In the interpreter at first, and as bytecode if there is enough work. */
        TIERED,
        /** As bytecode from the start. */
        COMPILED
    }

    final Heap heap;
    final Variables variables;
    final Mode mode;
    final Node[] roots;
    final Region stateCells;
    final Region stepCells;

    /** Which actions have led to a successor. It only ever changes from false to true. */
    final boolean[] covered;

    private final Linker linker;
    private final AtomicLong workLeft;
    private volatile @Nullable Compiled compiled;

    /** @param actions the number of actions whose coverage is noted */
    public Program(Heap heap, Variables variables, List<Term> terms, int actions, Mode mode) {
        this.heap = heap;
        this.variables = variables;
        this.mode = mode;
        covered = new boolean[actions];
        Plan plan = new Plan(terms, variables, mode == Mode.PLAIN);
        linker = new Linker(plan, variables, loop -> new DeferredBody(loop, this));
        roots = plan.roots.stream().map(linker::link).toArray(Node[]::new);
        stateCells = linker.regionOf(Slot.STATE);
        stepCells = linker.regionOf(Slot.STEP);
        List<Memo> memos = linker.memos;
        if (!memos.isEmpty()) {
            heap.addCache(() -> memos.forEach(Memo::forget));
        }
        workLeft = new AtomicLong(LEAST_WORK + (long) WORK_PER_NODE * linker.nodeCount());
        if (mode == Mode.COMPILED) {
            compile();
        }
    }

    /** The value of a term that reads no slot. */
    public static int evaluate(Values values, Variables variables, Term term, Mode mode) {
        if (term.isConstant()) {
            return term.value();
        }
        return new Program(values.heap(), variables, List.of(term), 0, mode)
                .newMachine(values)
                .run(0);
    }

    Program another(Term term) {
        return new Program(heap, variables, List.of(term), 0, mode);
    }

    public Machine newMachine(Values values) {
        return new Machine(this, values, new int[linker.frameSize()]);
    }

    /** Lets the memos that were given up try again. */
    public void retryMemos() {
        linker.memos.forEach(Memo::retry);
    }

    public boolean isCovered(int action) {
        return covered[action];
    }

    /** Notes an action that has led to a successor in an earlier run. */
    public void setCovered(int action) {
        covered[action] = true;
    }

    /** The index of a slot; -1 if the program does not read it. */
    int indexOf(Slot slot) {
        return linker.knownIndexOf(slot);
    }

    Region regionOf(Slot slot) {
        return linker.regionOf(slot);
    }

    @Nullable
    Compiled compiled() {
        return compiled;
    }

    /** Notes work of the interpreter. One thread compiles, while the others go on. */
    void spent(int work) {
        long left = workLeft.addAndGet(-work);
        if (mode == Mode.TIERED && left <= 0 && left + work > 0) {
            compile();
        }
    }

    private void compile() {
        List<Node> entries = new ArrayList<>(List.of(roots));
        linker.callees.values().forEach(callee -> entries.add(callee.body()));
        compiled = Bytecode.compile(entries, covered).orElse(null);
    }
}
