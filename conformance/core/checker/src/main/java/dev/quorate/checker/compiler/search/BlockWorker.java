package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Check;
import dev.quorate.checker.compiler.search.BlockEngine.Cause;
import dev.quorate.checker.compiler.search.BlockEngine.Chunk;
import dev.quorate.checker.compiler.search.BlockEngine.Ending;
import dev.quorate.checker.compiler.search.BlockEngine.Input;
import dev.quorate.checker.compiler.search.BlockEngine.Refusal;
import dev.quorate.checker.compiler.search.Problem.Deadlock;
import dev.quorate.checker.compiler.search.Problem.Failed;
import dev.quorate.checker.compiler.search.Problem.Found;
import dev.quorate.checker.compiler.search.Problem.Violation;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Packer;
import dev.quorate.checker.compiler.values.SecondHash;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Does one call of a {@link BlockEngine} at a time, in a heap of its own. It checks what a {@link Worker} checks.
 *
 * <p>An invariant counts only in a state that is new, and that is known only when all blocks of the level are done. So
 * the block that gets a candidate checks it. Any other problem becomes a candidate, too, and so keeps its place in the
 * order.
 */
final class BlockWorker {
    private static final int[] NO_VALUES = {};

    private final PureModel model;
    private final Spec spec;
    private final Values values;
    private final Program program;
    private final Steps steps;
    private final Identity identity;
    private final SecondHash secondHash;
    private final SelfCheck selfCheck;
    private final int[] noState;
    private final boolean skipsStuttering;
    private boolean hasSuccessor;

    /** The number of states so far, and when the memos have last got another chance. */
    private long expanded;

    private long lastRetry;

    BlockWorker(PureModel model) {
        this.model = model;
        Translation translation = model.translation;
        program = translation.program(Program.Mode.TIERED);
        spec = translation.spec();
        values = spec.values();
        steps = new Steps(translation, program, values);
        identity = new Identity(translation, model.group, values);
        secondHash = new SecondHash(values, model.group);
        selfCheck = new SelfCheck(translation, program);
        noState = new int[spec.variables().size()];
        skipsStuttering = !translation.reads(Slot.PRINTS)
                && !translation.reads(spec.variables().nextLevel());
    }

    /** A hash of the format, of the order of all names, and of the first state's fingerprint. */
    long signature() {
        List<Long> prints = new ArrayList<>();
        if (successor(noState, 0, prints::add) == null) {
            throw new Refusal("it has no initial state");
        }
        long first = prints.getFirst();
        String names = spec.configuration().names() + " " + spec.modules().names();
        return Fingerprint.pair(
                Fingerprint.pair(Candidates.VERSION, Fingerprint.ofString(names)),
                Fingerprint.pair(first, secondHalf(first)));
    }

    List<String> begin(int most, Consumer<Chunk> chunks) {
        Candidates.Writer out = new Candidates.Writer(values, most, chunks);
        expand(noState, 0, -1, out);
        out.flush();
        List<String> lines = model.takeLines();
        model.requirePure();
        return lines;
    }

    Optional<Ending> expand(int level, List<Input> block, int most, Consumer<Chunk> chunks) {
        Candidates.Writer out = new Candidates.Writer(values, most, chunks);
        try (Memory memory = new Memory(values.heap(), Long.MAX_VALUE)) {
            for (Input input : block) {
                Candidates.Reader in = new Candidates.Reader(values, noState.length, input.states());
                BitSet chosen = input.chosen();
                for (int i = chosen.nextSetBit(0); i >= 0; i = chosen.nextSetBit(i + 1)) {
                    TimeLimit.check();
                    makeRoom(memory, in, out);
                    Optional<Ending> ending = visit(in, i, input.first() + i, level, out);
                    model.requirePure();
                    if (ending.isPresent()) {
                        return ending;
                    }
                }
            }
        }
        out.flush();
        return Optional.empty();
    }

    private void makeRoom(Memory memory, Candidates.Reader in, Candidates.Writer out) {
        if (memory.isNearlyFull()) {
            if (memory.isWorthCollecting()) {
                steps.machine.reset();
                memory.collect(out::moveValues);
                in.forgetValues();
            }
            memory.grow();
        }
    }

    private Optional<Ending> visit(Candidates.Reader in, int index, long position, int level, Candidates.Writer out) {
        if (in.isEnding(index)) {
            return Optional.of(in.ending(index, position));
        }
        int[] state = in.state(index);
        Problem problem = check(state, in.changed(index), level);
        if (problem != null) {
            return Optional.of(in.ending(index, position, causeOf(problem), describe(problem), state));
        }
        // Even after its own ending, a block looks for those among its states. They come first.
        if (!out.hasEnded()) {
            if (++expanded > 4 * lastRetry) {
                lastRetry = expanded;
                program.retryMemos();
            }
            if (selfCheck.isDue()) {
                selfCheck.compare(state, level);
            }
            expand(state, level, position, out);
        }
        return Optional.empty();
    }

    private @Nullable Problem check(int[] state, int changed, int level) {
        try {
            steps.setState(noState, 0, level - 1);
            steps.machine.setNext(state, 0, changed);
            return steps.checkState();
        } catch (Failure | StackOverflowError e) {
            return failed(e);
        }
    }

    private void expand(int[] state, int level, long position, Candidates.Writer out) {
        hasSuccessor = false;
        steps.setState(state, 0, level);
        try {
            steps.generate(() -> add(level, position, out));
            if (!hasSuccessor && level > 0 && spec.configuration().checksDeadlock()) {
                end(new Deadlock(), position, NO_VALUES, out);
            }
        } catch (Failure | StackOverflowError e) {
            end(failed(e), position, NO_VALUES, out);
        }
    }

    /** Adds the machine's successor. Returns whether to go on. */
    private boolean add(int level, long parent, Candidates.Writer out) {
        hasSuccessor = true;
        int changed = steps.complete();
        out.countStep();
        if (changed == 0 && skipsStuttering && level > 0) {
            return true;
        }
        boolean isWithin = steps.isWithin();
        if (isWithin) {
            long first = identity.ofNext(steps.machine);
            long second = secondHalf(first);
            if (!out.has(first, second)) {
                out.add(first, second, parent, changed, steps.next());
            }
        }
        Problem problem = isWithin ? steps.checkStep() : steps.checkAll();
        if (problem != null) {
            end(problem, parent, steps.next(), out);
        }
        return problem == null;
    }

    /** Under a SYMMETRY, many states may share their second hash. With the first half in it, it spreads them evenly. */
    private long secondHalf(long first) {
        return first ^ secondHash.of(identity.parts());
    }

    private Problem failed(Throwable thrown) {
        steps.machine.reset();
        values.popTo(0);
        return Problem.of(thrown);
    }

    private static void end(Problem problem, long parent, int[] last, Candidates.Writer out) {
        out.end(parent, causeOf(problem), describe(problem), last);
    }

    private static Cause causeOf(Problem problem) {
        return switch (problem) {
            case Violation(Check check) -> check.isInvariant() ? Cause.INVARIANT : Cause.PROPERTY;
            case Deadlock _ -> Cause.DEADLOCK;
            default -> Cause.FAILURE;
        };
    }

    /** The name of what is violated, or the reason for a refusal. */
    static String describe(Problem problem) {
        return switch (problem) {
            case Violation(Check check) -> check.name();
            case Failed(Failure failure) ->
                "an evaluation has failed: " + TlcMessages.withoutEnvironment(String.valueOf(failure.getMessage()));
            default -> "deadlock";
        };
    }

    List<Map<String, Value>> trace(List<Long> path, Ending ending) {
        List<int[]> states = new ArrayList<>();
        for (long wanted : path) {
            int[] next =
                    successor(states.isEmpty() ? noState : states.getLast(), states.size(), print -> print == wanted);
            if (next == null) {
                throw new EngineError("No step leads to state " + (states.size() + 1) + " of the counterexample.");
            }
            states.add(next);
        }
        boolean isInStep = ending.cause() != Cause.DEADLOCK;
        if (isInStep) {
            states.add(Packer.unpack(values, ending.last()));
        }
        Problem problem =
                isInStep ? new Violation(new Check(ending.what(), ending.cause() == Cause.INVARIANT)) : new Deadlock();
        Trees trees = new Trees(values);
        return selfCheck.confirmed(new Found(problem, states, isInStep)).trace().stream()
                .map(state -> trees.state(spec.variables().names(), state))
                .toList();
    }

    /** The first successor within the constraints that has a wanted fingerprint. Nothing is printed. */
    private int @Nullable [] successor(int[] state, int level, LongPredicate isWanted) {
        List<int[]> found = new ArrayList<>();
        spec.surroundings().setMuted(true);
        steps.setState(state, 0, level);
        steps.generate(() -> {
            steps.complete();
            if (steps.isWithin() && isWanted.test(identity.ofNext(steps.machine))) {
                found.add(steps.next());
            }
            return found.isEmpty();
        });
        spec.surroundings().setMuted(false);
        return found.isEmpty() ? null : found.getFirst();
    }
}
