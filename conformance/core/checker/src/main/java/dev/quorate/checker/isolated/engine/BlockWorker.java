package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.BlockEngine;
import dev.quorate.checker.engine.BlockEngine.Chunk;
import dev.quorate.checker.engine.BlockEngine.Ending;
import dev.quorate.checker.engine.BlockEngine.Input;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.engine.FingerprintTable;
import dev.quorate.checker.isolated.engine.Expander.Finding;
import dev.quorate.checker.tlc.TimeLimit;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tlc2.tool.StateVec;

/**
 * Expands one block at a time, and writes the candidates in chunks.
 *
 * <p>A violation is a candidate, too, with a mark. An invariant counts only in a state that is new, and that is known
 * only when all blocks of the level are done. So the block that gets the candidate in the next level ends the search.
 */
final class BlockWorker {
    /** The bits of a candidate's mark. */
    private static final int VIOLATION = 1;

    private static final int REFUSAL = 2;
    private static final int NO_STATE = 4;
    private static final int OF_INVARIANT = 8;

    /** A chunk ends early if its candidates are larger than this on average. */
    private static final long CANDIDATE_BYTES = 256;

    final Expander expander;
    private final StateCodec codec;
    private final List<String> invariants;

    /** Only the candidates of this chunk. If it had more, a repeated call would leave out states. */
    private final FingerprintTable written = new FingerprintTable(0);

    private final LongArrayList prints = new LongArrayList();
    private final List<Finding> findings = new ArrayList<>();
    private StateCodec.Writer writer;
    private long generated;

    /** The position of the state that is expanded. */
    private long parent;

    /** Whether a candidate ends the search in any case, so that nothing after it matters. */
    private boolean hasEnded;

    BlockWorker(Worker worker, Expander.Graph graph, StateCodec codec) {
        this.codec = codec;
        invariants = List.of(worker.expressions.tool().getInvNames());
        expander = new Expander(worker, graph, written::has);
    }

    void begin(StateVec initial, int most, Consumer<Chunk> chunks) {
        reset();
        parent = -1;
        for (int i = 0; i < initial.size() && !hasEnded; i++) {
            int index = i;
            evaluate(() -> expander.begin(initial.elementAt(index), false, findings::add), most, chunks);
        }
        flush(chunks);
    }

    Optional<Ending> expand(List<Input> block, int most, Consumer<Chunk> chunks) {
        reset();
        for (Input input : block) {
            StateCodec.Reader reader = codec.new Reader(input.states());
            for (int i = 0; i < input.chosen().length(); i++) {
                parent = input.first() + i;
                int mark = (int) reader.number();
                if (mark != 0) {
                    Ending ending = ending(mark, reader);
                    if (input.chosen().get(i)) {
                        return Optional.of(ending);
                    }
                } else if (input.chosen().get(i) && !hasEnded) {
                    int[] state = reader.state();
                    evaluate(() -> expand(state), most, chunks);
                } else {
                    // Even after its own ending, a block looks for those of the level before. They come first.
                    reader.skipState();
                }
            }
        }
        flush(chunks);
        return Optional.empty();
    }

    private void expand(int[] state) {
        expander.adopt(state);
        expander.expand(state, () -> false, findings::add);
    }

    private Ending ending(int mark, StateCodec.Reader reader) {
        String what = reader.text();
        long steps = reader.number();
        byte[] last = {};
        if ((mark & NO_STATE) == 0) {
            StateCodec.Writer alone = codec.new Writer();
            alone.state(reader.state());
            last = alone.bytes();
        }
        return new Ending(parent, (mark & VIOLATION) != 0, (mark & OF_INVARIANT) != 0, what, steps, last);
    }

    private void evaluate(Runnable evaluation, int most, Consumer<Chunk> chunks) {
        TimeLimit.check();
        findings.clear();
        String failure = null;
        try {
            evaluation.run();
        } catch (Relayout | EngineError e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            // TLC may have turned an interruption into an error of its own.
            TimeLimit.check();
            failure = EngineRefusal.answer(e).refusal();
        }
        for (int i = 0; i < findings.size() && !hasEnded; i++) {
            add(findings.get(i));
        }
        if (failure != null && !hasEnded) {
            write(0, 0, REFUSAL, failure, null);
        }
        if (prints.size() >= (long) most * BlockEngine.PRINT || writer.size() >= most * CANDIDATE_BYTES) {
            flush(chunks);
        }
    }

    private void add(Finding step) {
        generated += step.generated();
        String violated = step.invariant() != null ? step.invariant() : step.property();
        if (violated != null || (step.to() != 0 && step.state() != null)) {
            int kind = step.invariant() != null && invariants.contains(violated) ? OF_INVARIANT : 0;
            write(step.to(), step.second(), violated == null ? 0 : VIOLATION | kind, violated, step.state());
        }
    }

    private void write(long first, long second, int mark, String what, int[] state) {
        prints.add(first);
        prints.add(second);
        prints.add(parent);
        writer.number(state == null ? mark | NO_STATE : mark);
        if (mark != 0) {
            writer.text(what);
            writer.number(generated);
        }
        if (state != null) {
            writer.state(state);
        }
        if (first == 0) {
            hasEnded = true;
        } else {
            written.keepLeast(first, second, 0);
        }
    }

    /** Whether the last block has stopped early. The worker may then be in any state. */
    boolean hasEnded() {
        return hasEnded;
    }

    private void flush(Consumer<Chunk> chunks) {
        if (generated > 0 || !prints.isEmpty()) {
            chunks.accept(new Chunk(prints.toLongArray(), writer.bytes(), generated));
        }
        clearChunk();
    }

    private void reset() {
        hasEnded = false;
        clearChunk();
    }

    private void clearChunk() {
        if (!prints.isEmpty()) {
            written.clear();
            prints.clear();
        }
        writer = codec.new Writer();
        generated = 0;
    }
}
