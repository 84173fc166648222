package dev.quorate.checker.engine;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.value.Value;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The engine for a search on several machines. It expands a block of states into <em>candidates</em>, which may be new
 * states. Its caller decides which of them are new, and keeps them.
 *
 * <p><b>A result depends only on the arguments</b>, and not on earlier calls. So a call can be repeated, here or on
 * another machine. What the engine remembers between calls are evaluations, never states. Thread-safe.
 *
 * <p>Every method throws a {@link Refusal} if the model must be checked on one machine, a {@link Restart} if the search
 * must begin again, and an {@link EngineError} if TLC finds something else than the engine.
 */
public interface BlockEngine extends AutoCloseable {
    /** The longs for each candidate in {@link Chunk#prints}. */
    int PRINT = 3;

    /**
     * A model that can be sent to another machine.
     *
     * @param root the name of the file with the root module
     * @param modules the text of each file, by its name
     */
    record Source(String root, TreeMap<String, String> modules, String configuration) implements Serializable {
        /**
         * Reads a model, and the modules that it uses.
         *
         * @throws Refusal if Java code may replace an operator. Without it, TLC would evaluate the placeholder.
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
     * Candidates, in the order in which TLC would find them.
     *
     * @param prints for each one, the two halves of its fingerprint, and the position of the state before it, or -1.
     *     The first half is 0 for a candidate that ends the search, whether it is new or not.
     * @param states the candidates themselves, with all their values
     * @param generated the number of steps since the chunk before, including those to known states
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Chunk(long[] prints, byte[] states, long generated) {}

    /**
     * The states of a chunk that are new.
     *
     * @param first the position of the chunk's first candidate in its level
     * @param chosen the indexes in the chunk
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Input(byte[] states, long first, BitSet chosen) {}

    /**
     * A candidate that ends the search, unless one before it does.
     *
     * @param what the violated property, or the reason for a refusal
     * @param generated the number of steps in its chunk up to this one
     * @param last the last state of the counterexample; empty if that is the state before
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Ending(long position, boolean isViolation, boolean isOfInvariant, String what, long generated, byte[] last)
            implements Serializable {}

    /** The model must be checked on one machine. The message says why. */
    final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Refusal(String why) {
            super(why);
        }
    }

    /** A variable has changed its shape, and with it the fingerprints. Add the message to the facts, and restart. */
    final class Restart extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Restart(String fact) {
            super(fact);
        }
    }

    /** Opens a model in a copy of TLC, and releases that copy when the engine is closed. */
    interface Opener {
        BlockEngine open(Source source, TlcLoader copy);
    }

    /** Reads a model, and checks its assumptions. */
    static BlockEngine open(Source source) {
        TlcLoader copy = TlcLoader.borrow();
        try {
            return ((Opener) copy.create("dev.quorate.checker.isolated.engine.BlockSearch$Opener")).open(source, copy);
        } catch (Refusal e) {
            copy.release();
            throw e;
        }
    }

    /**
     * Equal in two processes if they give a state the same fingerprint.
     *
     * @param facts those of all restarts so far
     */
    long signature(Set<String> facts);

    /**
     * Finds the initial states.
     *
     * @param most about the largest number of candidates in a chunk
     */
    void begin(Set<String> facts, int most, Consumer<Chunk> chunks);

    /** Expands states in order, up to the first one that ends the search. */
    Optional<Ending> expand(Set<String> facts, List<Input> block, int most, Consumer<Chunk> chunks);

    /**
     * Rebuilds a counterexample.
     *
     * @param path the first halves of the fingerprints of the states before the ending
     */
    List<Map<String, Value>> trace(Set<String> facts, List<Long> path, Ending ending);

    /** What the model has printed before the search, and TLC's warnings so far. */
    List<String> printed();

    /** Frees the memory of all evaluations. */
    void forget();

    /** Lets another model use this copy of TLC. No call may be running. */
    @Override
    void close();
}
