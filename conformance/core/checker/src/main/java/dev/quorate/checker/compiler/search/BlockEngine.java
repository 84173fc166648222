package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.front.Spec;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The engine for a search on several machines. It expands a block of states into <em>candidates</em>, which may be new
 * states. Its caller decides which of them are new, and keeps them.
 *
 * <p><b>A result depends only on the arguments</b>, and not on earlier calls. So a call can be repeated, here or on
 * another machine. What the engine remembers between calls are evaluations, never states. Thread-safe.
 *
 * <p>Every method throws a {@link Refusal} if the model must be checked on one machine, and an {@link EngineError} if the
 * two back ends disagree.
 */
public final class BlockEngine {
    /** The longs for each candidate in {@link Chunk#prints}. */
    public static final int PRINT = 3;

    /** Gives a spec with a heap of its own. */
    private final Function<Consumer<String>, Spec> specs;

    /** Each call needs one worker. */
    private final Deque<BlockWorker> idle = new ConcurrentLinkedDeque<>();

    private final long signature;

    /**
     * A model that can be sent to another machine.
     *
     * @param root the name of the file with the root module
     * @param modules the text of each file, by its name
     */
    public record Source(String root, TreeMap<String, String> modules, String configuration) implements Serializable {
        /**
         * Reads a model, and the modules that it uses.
         *
         * @throws Refusal if Java code may replace an operator. Without it, the placeholder would be evaluated
         */
        public static Source of(Model model, List<Path> library) {
            ModuleFiles files = new ModuleFiles(model.module(), library);
            if (!files.overrides().isEmpty()) {
                throw new Refusal("it has Java overrides, and only TLA+ text is sent");
            }
            TreeMap<String, String> modules = new TreeMap<>();
            for (Path file : files.all()) {
                modules.put(file.getFileName().toString(), TextFile.readLeniently(file));
            }
            modules.put(ModuleFiles.COMMUNITY_SOURCE, ModuleFiles.communitySource(files.communityOperators()));
            return new Source(model.module().getFileName().toString(), modules, model.text());
        }
    }

    /**
     * Candidates, in the order in which one machine would find them.
     *
     * @param prints for each one, the two halves of its fingerprint, and the position of the state before it, or -1.
     *     The first half is 0 for a candidate that ends the search, whether it is new or not.
     * @param states the candidates themselves, with all their values
     * @param generated the number of steps since the chunk before, including those to known states
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Chunk(long[] prints, byte[] states, long generated) {}

    /**
     * The states of a chunk that are new.
     *
     * @param first the position of the chunk's first candidate in its level
     * @param chosen the indexes in the chunk
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Input(byte[] states, long first, BitSet chosen) {}

    /** Why a search ends. */
    public enum Cause {
        INVARIANT,
        /** A property of steps, or of initial states. */
        PROPERTY,
        DEADLOCK,
        /** An evaluation has failed. One machine can say where. */
        FAILURE
    }

    /**
     * A candidate that ends the search, unless one before it does.
     *
     * @param what the violated property, or the reason for a refusal
     * @param generated the number of steps in its chunk up to this one
     * @param last the last state of the counterexample, packed; without values if that is the state before
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    public record Ending(long position, Cause cause, String what, long generated, int[] last) implements Serializable {}

    /** The model must be checked on one machine. The message says why. */
    public static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Refusal(String why) {
            super(why);
        }
    }

    /** Reads a model, and checks its assumptions. */
    public BlockEngine(Source source) {
        specs = evaluate(_ -> parse(source), _ -> {});
        signature = withWorker((worker, _) -> worker.signature(), _ -> {});
    }

    private static Function<Consumer<String>, Spec> parse(Source source) {
        try {
            Path folder = Files.createTempDirectory("quorate-source-");
            try {
                for (Map.Entry<String, String> module : source.modules().entrySet()) {
                    Path file = folder.resolve(module.getKey());
                    Files.createDirectories(file.getParent());
                    Files.writeString(file, module.getValue());
                }
                return parse(folder.resolve(source.root()), source.configuration());
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("no temporary folder for the modules: " + e.getMessage(), e);
        }
    }

    /** The result does not need the files any more. */
    private static Function<Consumer<String>, Spec> parse(Path module, String configuration) {
        var source = new dev.quorate.checker.compiler.front.Source(
                module, module.resolveSibling("model.cfg"), configuration, List.of());
        Path home = source.files().home();
        List<String> communityCode = source.files().communityOperators();
        Spec first = source.spec(new Surroundings(home, Map.of(), 0, _ -> {}), Map.of());
        return printer -> new Spec(
                first.modules(),
                first.configuration(),
                new Surroundings(home, Map.of(), 0, printer),
                communityCode,
                Map.of());
    }

    /** Equal in two processes if they sort values alike, give a state the same fingerprint, and read each other's chunks. */
    public long signature() {
        return signature;
    }

    /**
     * Finds the initial states.
     *
     * @param most the largest number of candidates in a chunk
     * @return the warnings, and what the model has printed up to there
     */
    public List<String> begin(int most, Consumer<Chunk> chunks) {
        return withWorker((worker, out) -> worker.begin(most, out), chunks);
    }

    /**
     * Checks and expands states in order, up to the first one that ends the search.
     *
     * @param level that of the states; 1 for the initial ones
     */
    public Optional<Ending> expand(int level, List<Input> block, int most, Consumer<Chunk> chunks) {
        return withWorker((worker, out) -> worker.expand(level, block, most, out), chunks);
    }

    /**
     * Rebuilds the counterexample of a violation.
     *
     * @param path the first halves of the fingerprints of the states before the ending
     */
    public List<Map<String, Value>> trace(List<Long> path, Ending ending) {
        return withWorker((worker, _) -> worker.trace(path, ending), _ -> {});
    }

    /** Frees the memory of all evaluations, but for those of running calls. */
    public void forget() {
        idle.clear();
    }

    /** A worker that has thrown anything may be in any state, and is not used again. */
    private <T> T withWorker(BiFunction<BlockWorker, Consumer<Chunk>, T> work, Consumer<Chunk> chunks) {
        return evaluate(
                out -> {
                    BlockWorker worker =
                            Objects.requireNonNullElseGet(idle.poll(), () -> new BlockWorker(new PureModel(specs)));
                    T result = work.apply(worker, out);
                    idle.push(worker);
                    return result;
                },
                chunks);
    }

    private static <T> T evaluate(Function<Consumer<Chunk>, T> work, Consumer<Chunk> chunks) {
        return DeepStack.run(
                out -> {
                    try {
                        return work.apply(out);
                    } catch (BadInputException e) {
                        throw new Refusal("it has an error");
                    } catch (Failure | StackOverflowError e) {
                        throw new Refusal(BlockWorker.describe(Problem.of(e)));
                    }
                },
                chunks);
    }
}
