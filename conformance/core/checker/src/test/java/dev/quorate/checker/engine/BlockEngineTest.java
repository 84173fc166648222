package dev.quorate.checker.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.engine.BlockEngine.Chunk;
import dev.quorate.checker.engine.BlockEngine.Ending;
import dev.quorate.checker.engine.BlockEngine.Input;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockEngineTest {
    /** The invariant reads y only when x is 2. The steps from there change nothing else. */
    private static final String SPEC = """
            ---- MODULE Spec ----
            EXTENDS Naturals
            VARIABLES x, y
            Init == x = 0 /\\ y = 0
            Next == IF x < 2 THEN x' = x + 1 /\\ y' = y ELSE x' = x /\\ y' = y + 1
            Inv == x = 2 => y < 2
            ====
            """;

    private static BlockEngine open() {
        return BlockEngine.open(source(SPEC, "INVARIANT Inv"));
    }

    private static BlockEngine.Source source(String spec, String checks) {
        return new BlockEngine.Source(
                "Spec.tla", new TreeMap<>(Map.of("Spec.tla", spec)), "INIT Init NEXT Next " + checks);
    }

    private static Optional<Ending> expandLast(BlockEngine engine, List<Chunk> levels) {
        return expandLast(engine, Set.of(), levels);
    }

    private static Optional<Ending> expandLast(BlockEngine engine, Set<String> facts, List<Chunk> levels) {
        Input only = new Input(levels.getLast().states(), 0, BitSet.valueOf(new long[] {1}));
        return engine.expand(facts, List.of(only), 100, levels::add);
    }

    @Test
    void anEngineThatHasSeenNoEarlierStateFindsTheViolation() {
        try (BlockEngine engine = open()) {
            List<Chunk> levels = new ArrayList<>();
            engine.begin(Set.of(), 100, levels::add);
            Optional<Ending> ending = Optional.empty();
            for (int level = 0; level < 5; level++) {
                assertFalse(ending.isPresent());
                engine.forget();
                ending = expandLast(engine, levels);
            }
            assertEquals("Inv", ending.orElseThrow().what());
        }
    }

    @Test
    void aFunctionFromAnyStringsCanBeSent() {
        String spec = """
                ---- MODULE Spec ----
                VARIABLE x
                Init == x = {}
                Next == x' = {<<[host \\in {"node-1", "10.0.0.2", ""} |-> 0]>>}
                ====
                """;
        try (BlockEngine engine = BlockEngine.open(source(spec, ""))) {
            List<Chunk> levels = new ArrayList<>();
            engine.begin(Set.of(), 100, levels::add);
            expandLast(engine, levels);
            engine.forget();
            assertFalse(expandLast(engine, levels).isPresent());
        }
    }

    @Test
    void aVariableThatChangesItsShapeRestartsTheSearchOnce() {
        String spec = """
                ---- MODULE Spec ----
                VARIABLE x
                Init == x = {1}
                Next == x' = "none"
                ====
                """;
        try (BlockEngine engine = BlockEngine.open(source(spec, ""))) {
            List<Chunk> levels = new ArrayList<>();
            engine.begin(Set.of(), 100, levels::add);
            Set<String> facts = Set.of(assertThrows(BlockEngine.Restart.class, () -> expandLast(engine, levels))
                    .getMessage());

            levels.clear();
            engine.begin(facts, 100, levels::add);
            assertFalse(expandLast(engine, facts, levels).isPresent());
            assertEquals(BlockEngine.PRINT, levels.get(1).prints().length);
        }
    }

    /** Without its Java code, an operator would have the value of its placeholder. */
    @ParameterizedTest
    @ValueSource(strings = {"Spec.class", "library/Naturals.class"})
    void aModelWithJavaOverridesIsNotSent(String override, @TempDir Path folder) throws IOException {
        List<Path> library = List.of(Files.createDirectory(folder.resolve("library")));
        Path module = Files.writeString(folder.resolve("Spec.tla"), SPEC);
        Path file = Files.writeString(folder.resolve("Spec.cfg"), "INIT Init NEXT Next");
        Model model = ModelFile.readPlain(file, "own", module, Expectation.VERIFIED);
        assertEquals("Spec.tla", BlockEngine.Source.of(model, library).root());
        Files.createFile(folder.resolve(override));
        assertThrows(BlockEngine.Refusal.class, () -> BlockEngine.Source.of(model, library));
    }

    /** An executor or a continued search may begin with a model that was the driver's second. */
    @Test
    void theSignatureDoesNotDependOnEarlierModels() {
        TlcLoader used = new TlcLoader();
        signature(SPEC.replace("y < 2", "y < 3"), used);
        assertEquals(signature(SPEC, new TlcLoader()), signature(SPEC, used));
    }

    private static long signature(String spec, TlcLoader copy) {
        BlockEngine.Opener opener =
                (BlockEngine.Opener) copy.create("dev.quorate.checker.isolated.engine.BlockSearch$Opener");
        return opener.open(source(spec, ""), copy).signature(Set.of());
    }

    @Test
    void aRepeatedCallGivesTheSameBytes() {
        try (BlockEngine engine = open()) {
            List<Chunk> first = new ArrayList<>();
            engine.begin(Set.of(), 100, first::add);
            List<Chunk> again = new ArrayList<>(first);
            expandLast(engine, first);
            expandLast(engine, again);
            assertArrayEquals(first.get(1).prints(), again.get(1).prints());
            assertArrayEquals(first.get(1).states(), again.get(1).states());
        }
    }
}
