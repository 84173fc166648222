package dev.quorate.checker.compiler.search;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.search.BlockEngine.Cause;
import dev.quorate.checker.compiler.search.BlockEngine.Chunk;
import dev.quorate.checker.compiler.search.BlockEngine.Ending;
import dev.quorate.checker.compiler.search.BlockEngine.Input;
import dev.quorate.checker.compiler.search.BlockEngine.Refusal;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BlockEngineTest {
    /** The invariant reads y only when x is 2. The steps from there change nothing else. */
    private static final String COUNTERS = """
            VARIABLES x, y
            Init == x = 0 /\\ y = 0
            Next == IF x < 2 THEN x' = x + 1 /\\ y' = y ELSE x' = x /\\ y' = y + 1
            Inv == x = 2 => y < 2
            """;

    @TempDir
    Path folder;

    private Model model(String definitions, String checks) throws IOException {
        Path module = Files.writeString(
                folder.resolve("Spec.tla"),
                "---- MODULE Spec ----\nEXTENDS Integers, Sequences, TLC\n" + definitions + "\n====");
        Path file = Files.writeString(folder.resolve("Spec.cfg"), "INIT Init NEXT Next " + checks);
        return ModelFile.readPlain(file, "own", module, Expectation.VERIFIED);
    }

    private static BlockEngine open(Model model) {
        return new BlockEngine(BlockEngine.Source.of(model, List.of()));
    }

    private static List<Input> all(Chunk chunk) {
        BitSet chosen = new BitSet();
        chosen.set(0, chunk.prints().length / BlockEngine.PRINT);
        return List.of(new Input(chunk.states(), 0, chosen));
    }

    /** The chunks of the initial states. */
    private static List<Chunk> begin(BlockEngine engine, int most) {
        List<Chunk> chunks = new ArrayList<>();
        engine.begin(most, chunks::add);
        return chunks;
    }

    /** The fingerprints of all states of a model that has no violation. Each level gets a new heap. */
    private static Set<List<Long>> search(BlockEngine engine) {
        Set<List<Long>> seen = new HashSet<>();
        List<Chunk> chunks = begin(engine, 7);
        for (int level = 1; !chunks.isEmpty(); level++) {
            List<Input> block = new ArrayList<>();
            for (Chunk chunk : chunks) {
                BitSet chosen = new BitSet();
                for (int at = 0; at < chunk.prints().length; at += BlockEngine.PRINT) {
                    chosen.set(at / BlockEngine.PRINT, seen.add(List.of(chunk.prints()[at], chunk.prints()[at + 1])));
                }
                block.add(new Input(chunk.states(), 0, chosen));
            }
            engine.forget();
            chunks = new ArrayList<>();
            assertEquals(Optional.empty(), engine.expand(level, block, 7, chunks::add));
        }
        return seen;
    }

    @Test
    void anEngineThatHasSeenNoEarlierStateFindsTheViolation() throws IOException {
        Model model = model(COUNTERS, "INVARIANT Inv");
        BlockEngine engine = open(model);
        List<Chunk> levels = begin(engine, 100);
        Optional<Ending> ending = Optional.empty();
        for (int level = 1; level <= 5; level++) {
            assertEquals(Optional.empty(), ending);
            engine.forget();
            ending = engine.expand(level, all(levels.getLast()), 100, levels::add);
        }
        assertEquals("Inv", ending.orElseThrow().what());
        List<Long> path =
                levels.stream().limit(4).map(chunk -> chunk.prints()[0]).toList();
        assertEquals(new ModelChecker(model, List.of()).check().trace(), engine.trace(path, ending.orElseThrow()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{<<[host \\in {\"node-1\", \"10.0.0.2\", \"\"} |-> 0]>>}",
                "\"no\" \\o \"ne\"",
                "<<-1, -2147483647, 2147483647, TRUE>>",
                "[a : SUBSET (1..2)]"
            })
    void anyValueCanBeSent(String value) throws IOException {
        String spec = """
                VARIABLES x, isSet
                Init == x = {1} /\\ isSet = FALSE
                Next == x' = %1$s /\\ isSet' = TRUE
                Inv == isSet => x = %1$s
                """.formatted(value);
        assertEquals(2, search(open(model(spec, "INVARIANT Inv"))).size());
    }

    /** With five nodes, the first half sorts them instead of trying all renamings. */
    @ParameterizedTest
    @ValueSource(strings = {"{a, b, c}", "{a, b, c, d, e}"})
    void bothHalvesOfAFingerprintRespectTheSymmetry(String nodes) throws IOException {
        Model model = model("""
                CONSTANT Node
                VARIABLE votes
                Init == votes = <<>>
                Next == \\E n, m \\in Node : votes' = (n :> m) @@ votes
                Nodes == Permutations(Node)
                """, "SYMMETRY Nodes CONSTANT Node = " + nodes);
        TlcResult expected = new ModelChecker(model, List.of()).check();
        assertEquals(TlcResult.Verdict.VERIFIED, expected.verdict());
        assertEquals(expected.distinct(), search(open(model)).size());
    }

    @Test
    void theSecondHashAloneTellsStatesApart() throws IOException {
        Set<List<Long>> prints = search(open(model("""
                VARIABLES x, y
                Init == x \\in SUBSET SUBSET {"", "a"} /\\ y \\in [1..2 -> {<<>>, <<0>>, <<1>>, <<0, 1>>, <<1, 0>>}]
                Next == UNCHANGED <<x, y>>
                """, "")));
        assertEquals(
                16 * 25,
                prints.stream()
                        .map(print -> print.get(0) ^ print.get(1))
                        .distinct()
                        .count());
    }

    @Test
    void aRecursionMayBeDeeperThanTheStackOfTheCaller() throws IOException {
        assertEquals(2, search(open(model("""
                VARIABLE x
                RECURSIVE Count(_)
                Count(n) == IF n = 0 THEN 0 ELSE 1 + Count(n - 1)
                Init == x = 0
                Next == x' = Count(50000 + (x % 2))
                """, ""))).size());
    }

    /** Each step leaves 200 KB of garbage, and the values of the open chunk must survive its collection. */
    @Test
    void theHeapStaysBounded() throws IOException {
        Model model = model("""
                VARIABLE x
                Init == x \\in {<<n, {0}>> : n \\in 1..1000}
                Next == x' = <<x[1], {Len(Tail([i \\in 1..25000 |-> i + x[1]])), x[1] % 7} \\cup x[2]>>
                Inv == x[2] = {0} \\/ x[2] = {0, 24999, x[1] % 7}
                """, "INVARIANT Inv");
        PureModel pure = new PureModel(
                printer -> new Source(model, List.of()).spec(new Surroundings(folder, Map.of(), 0, printer), Map.of()));
        BlockWorker worker = new BlockWorker(pure);
        List<Chunk> levels = new ArrayList<>();
        worker.begin(2000, levels::add);
        for (int level = 1; level <= 2; level++) {
            assertEquals(Optional.empty(), worker.expand(level, all(levels.getLast()), 2000, levels::add));
        }
        assertEquals(1000 * BlockEngine.PRINT, levels.get(1).prints().length);
        long bytes = pure.translation.spec().values().heap().bytes();
        assertTrue(bytes < 80 << 20, bytes + " bytes");
    }

    /** Without its Java code, an operator would have the value of its placeholder. */
    @ParameterizedTest
    @ValueSource(strings = {"Spec.class", "library/Naturals.class"})
    void aModelWithJavaOverridesIsNotSent(String override) throws IOException {
        List<Path> library = List.of(Files.createDirectory(folder.resolve("library")));
        Model model = model(COUNTERS, "");
        assertEquals("Spec.tla", BlockEngine.Source.of(model, library).root());
        Files.createFile(folder.resolve(override));
        assertThrows(Refusal.class, () -> BlockEngine.Source.of(model, library));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Next == x' = x                          | PROPERTY Live      | it has a liveness property
            Next == x' = x                          | POSTCONDITION Yes  | it has a POSTCONDITION
            Next == x' = x ASSUME FALSE             |                    | an assumption does not hold
            Next == x' = x ASSUME TLCSet(1, 1)      |                    | it uses registers
            Next == x' = TLCGet("distinct")         |                    | it uses registers
            Next == x' = RandomElement(1..9)        |                    | it uses registers
            R == RandomElement(1..9) Next == x' = R |                    | it uses registers
            Next == x' = Len(TLCGet("-Duser.name")) |                    | it reads a file, a property
            Next == x' = x /\\ PrintT(x)            |                    | it prints
            Next == x' = x                          | INVARIANT Missing  | it has an error
            Next == x' = x                          | CONSTRAINT No      | it has no initial state
            """)
    void whatNeedsOneMachineIsRefused(String definitions, String checks, String reason) throws IOException {
        Model model = model(
                "VARIABLE x\nInit == x = 0\nLive == <>(x = 1)\nYes == TRUE\nNo == x = 1\n" + definitions,
                checks == null ? "" : checks);
        String why = assertThrows(Refusal.class, () -> search(open(model))).getMessage();
        assertTrue(why.startsWith(reason), why);
    }

    /** The file is read while the spec is translated, so the terms have only a constant. */
    @Test
    void aConstantFromAFileIsRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("start.json"), "1");
        Model model = model("""
                INSTANCE Json
                VARIABLE x
                Start == JsonDeserialize("%s")
                Init == x = Start
                Next == x' = x
                """.formatted(file), "");
        String why = assertThrows(Refusal.class, () -> open(model)).getMessage();
        assertTrue(why.startsWith("it reads a file"), why);
    }

    @Test
    void whatIsPrintedBeforeTheFirstStepIsKept() throws IOException {
        BlockEngine engine =
                open(model("VARIABLE x\nASSUME PrintT(1)\nInit == x = 2 /\\ PrintT(x)\nNext == x' = x", ""));
        assertEquals(List.of("1", "2"), engine.begin(100, _ -> {}));
        assertEquals(List.of("1", "2"), engine.begin(100, _ -> {}));
    }

    /** One machine would have stopped at the second state, before it expands the first. */
    @Test
    void aViolationInABlockComesBeforeAFailureInItsSteps() throws IOException {
        BlockEngine engine =
                open(model("VARIABLE x\nInit == x \\in 0..1\nNext == x' = 1 \\div x\nInv == x = 0", "INVARIANT Inv"));
        Ending ending = engine.expand(1, all(begin(engine, 100).getFirst()), 100, _ -> {})
                .orElseThrow();
        assertEquals(List.of(1L, Cause.INVARIANT), List.of(ending.position(), ending.cause()));
    }

    @Test
    void aDeadlockEndsTheSearchInTheNextLevel() throws IOException {
        BlockEngine engine = open(model("VARIABLE x\nInit == x = 0\nNext == x > 0 /\\ x' = x", ""));
        List<Chunk> levels = begin(engine, 100);
        assertEquals(Optional.empty(), engine.expand(1, all(levels.getLast()), 100, levels::add));
        Optional<Ending> ending = engine.expand(2, all(levels.getLast()), 100, levels::add);
        assertEquals(Cause.DEADLOCK, ending.orElseThrow().cause());
    }

    /** An executor or a continued search may begin with a model that was the driver's second. */
    @Test
    void theSignatureDependsOnTheOrderOfStringsButNotOnEarlierModels() throws IOException {
        String spec = COUNTERS + "Names == {\"one\", \"other\"}";
        long signature = open(model(spec, "")).signature();
        assertNotEquals(
                signature,
                open(model(COUNTERS + "Names == {\"other\", \"one\"}", "")).signature());
        assertEquals(signature, open(model(spec, "")).signature());
    }

    @Test
    void aRepeatedCallGivesTheSameBytesOnAnyThread() throws IOException {
        BlockEngine engine =
                open(model("VARIABLE x\nInit == x \\in SUBSET (1..8)\nNext == \\E n \\in 1..9 : x' = x \\cup {n}", ""));
        List<Input> block = all(begin(engine, 1000).getFirst());
        List<Chunk> chunks = IntStream.range(0, 8)
                .parallel()
                .mapToObj(_ -> {
                    List<Chunk> own = new ArrayList<>();
                    engine.expand(1, block, 1000, own::add);
                    return own.getFirst();
                })
                .toList();
        for (Chunk chunk : chunks) {
            assertArrayEquals(chunks.getFirst().prints(), chunk.prints());
            assertArrayEquals(chunks.getFirst().states(), chunk.states());
        }
    }

    @Test
    void aFailureOfTheConsumerReachesTheCallerAndHarmsNoLaterCall() throws IOException {
        BlockEngine engine = open(model("VARIABLE x\nInit == x \\in 1..20\nNext == x' = x", ""));
        Thread caller = Thread.currentThread();
        RuntimeException failure = new IllegalStateException("the disk is full");
        assertSame(
                failure,
                assertThrows(
                        IllegalStateException.class,
                        () -> engine.begin(1, _ -> {
                            assertSame(caller, Thread.currentThread());
                            throw failure;
                        })));
        assertEquals(20, search(engine).size());
    }
}
