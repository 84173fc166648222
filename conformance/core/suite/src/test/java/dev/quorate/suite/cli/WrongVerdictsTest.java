package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tlc2.TLC;

/** Specs for which {@code quorate check} once said ok, or never ended. {@code BugsOfTlcTest} has those of TLC. */
@Tag("long")
class WrongVerdictsTest {
    private static final Path CASES =
            Repository.ROOT.resolve("conformance/core/suite/src/test/resources/wrong-verdicts");

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            FieldChange  | 1 | Frozen, after 2 steps
            VerdictKey   | 1 | Inv, after 5 steps
            FairMapping  | 1 | violates Refines
            FairConstant | 1 | violates Refines
            Keywords     | 1 | violates Inv
            Hook         | 1 | violates deadlock
            EnabledLet   | 1 | violates Inv
            EnabledArg   | 1 | violates Inv
            Repeated     | 0 | verified
            Guarded      | 0 | verified
            Hash         | 1 | trace     quorate show
            AliasTypo    | 2 | AliasTypo.cfg:4:1: found INVARAINT, but expected a keyword
            LostAssert   | 1 | x is too large
            ViewLive     | 1 | violates Reaches
            FilterAt     | 1 | violates Inv
            FilterShape  | 1 | violates Inv
            FilterPart   | 1 | violates Inv
            FilterLet    | 0 | verified
            HookDeadlock | 1 | violates deadlock
            BigForall    | 1 | violates Inv
            PerSlot      | 1 | violates Refines
            ParamAlways  | 1 | violates Prop
            BoxInSpec    | 3 | BoxInSpec.tla:4:47: TLC ignores this conjunct
            BoxForEach   | 3 | TLC ignores this conjunct
            BoxIf        | 0 | verified
            BoxIfInv     | 3 | TLC ignores this conjunct
            Unclosed     | 0 | verified
            UnclosedInv  | 1 | safety is checked without this conjunct
            EachAlways   | 1 | safety is checked without this conjunct
            ManyStarts   | 1 | violates Inv
            ManyPorts    | 0 | verified
            Draws        | 0 | tested
            OneDraw      | 0 | tested
            SortedMeanwhile | 1 | violates Inv
            LazySet      | 0 | verified
            LambdaSet    | 0 | verified
            LongTable    | 0 | verified
            Sampled      | 0 | tested
            Replaced     | 1 | violates Inv
            Capture      | 2 | a macro has the parameter id
            """)
    void theVerdictIsRight(String name, int status, String message) {
        check(CASES, name).assertEnds(status, message);
    }

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            HiddenFilter | 1 | violates Inv
            LevelInLambda | 1 | violates
            TraceAsBound | 0 | verified
            SampledTwice | 0 | tested
            DrawnAgain  | 0 | tested
            CachedDraw  | 2 | --tla2tools
            PartlyKept  | 0 | tested
            Letters     | 1 | expected a sequence
            OneLetter   | 1 | cannot tell whether
            OnlyAtFirst | 0 | did you mean INVARIANT
            RenamedList | 0 | verified
            LevelAsConstant | 0 | verified
            StillConstant | 0 | tested
            MixedMember | 1 | cannot compare
            MixedChange | 1 | cannot compare
            EmptyExcept | 0 | outside its function
            Infinite    | 1 | error in the spec
            Text        | 0 | verified
            OldMac      | 3 | in a model without VIEW and SYMMETRY
            Level       | 1 | violates Inv
            ViewFair    | 3 | in a model without VIEW and SYMMETRY
            ViewOperator| 1 | violates Inv
            JavaInLive  | 1 | violates Prop
            SubsetNext  | 1 | violates Inv
            """)
    void soIsThatOfAnUnusualSpec(String name, int status, String message) {
        check(CASES, name).assertEnds(status, message);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource({
        "FieldChange, both, 1, violates Frozen",
        "Repeated, both, 0, verified",
        "EnabledLet, both, 3, TLC verified",
        "FairMapping, both, 1, violates Refines",
        "AliasTypo, tlc, 2, INVARAINT",
        "ViewFair, tlc, 3, without VIEW",
        "Limit, tlc, 0, verified"
    })
    void theOtherEnginesAgree(String name, String engine, int status, String message) {
        check(CASES, name, "--engine", engine).assertEnds(status, message);
    }

    /** The test's own limit only ends a hang. */
    @Timeout(120)
    @ParameterizedTest
    @ValueSource(strings = {"steps", "tlc"})
    void theTimeLimitEndsOneLongEvaluation(String engine) {
        check(CASES, "Endless", "--timeout", "1s", "--engine", engine).assertEnds(3, "the time limit of 1 s is over");
    }

    @Tag("full")
    @Test
    void aCounterexampleMayContainALargeSet() {
        check(CASES, "PowerSet").assertEnds(1, "violates Inv");
    }

    @Test
    void aJavaOverrideMakesACachedResultVoid() throws Exception {
        Path specs = copy("Limit.tla", "Limit.cfg");
        check(specs, "Limit").assertEnds(0, "verified");
        check(specs, "Limit").assertEnds(0, "unchanged since");
        compileOverride(specs);
        check(specs, "Limit").assertEnds(1, "violates Inv");
    }

    @Test
    void aJavaOverrideCountsForALog(@TempDir Path specs) throws Exception {
        assertEquals(Status.OK, checkLog(specs, "Ceiling(line) = 5"));
        compileOverride(specs);
        assertEquals(Status.FAILED, checkLog(specs, "Ceiling(line) = 5"));
    }

    /** TLC 1.7.3 loses the EXCEPT (its issue 1145). */
    @Test
    void aLogIsCheckedWithoutTheBugsOfTlc(@TempDir Path specs) throws Exception {
        String condition = "LET Two(q) == SubSeq(q, 1, 2) IN Two([[k \\in 1..3 |-> line] EXCEPT ![1] = 7])[1] = 7";
        assertEquals(Status.OK, checkLog(specs, condition));
    }

    /** Checks a correct log of Raft, with a further condition on each line. */
    private static Status checkLog(Path specs, String condition) throws Exception {
        Path own = Repository.ROOT.resolve("specs/raft/models");
        Files.writeString(specs.resolve("Limit.tla"), "---- MODULE Limit ----\nCeiling(n) == 5\n====");
        Files.writeString(
                specs.resolve("TraceRaft.tla"),
                Files.readString(own.resolve("TraceRaft.tla"))
                        .replace("EXTENDS ", "EXTENDS Limit, ")
                        .replace("\n====", "\nFurther == " + condition + "\n===="));
        Files.writeString(
                specs.resolve("TraceRaft.cfg"),
                Files.readString(own.resolve("TraceRaft.cfg")) + "ACTION_CONSTRAINT Further\n");
        Path log = Repository.ROOT.resolve("traces/raft/logs/five-nodes.ndjson");
        List<Path> library = Stream.concat(Stream.of(specs), Repository.CATALOG.library().stream())
                .toList();
        return Validation.of("raft", List.of(log), library, TlcOptions.DEFAULT, line -> {})
                .status();
    }

    private static void compileOverride(Path specs) throws Exception {
        Path source = Files.copy(CASES.resolve("Limit.java.txt"), specs.resolve("Limit.java"));
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", bundledJar().toString(), source.toString());
        assertEquals(0, status);
    }

    /** The bundled jar stands for an official one. It does not know ALIAS, so it shows that it got the user's file. */
    @Test
    void anOfficialJarGetsTheUsersFiles() throws Exception {
        check(CASES, "Keywords", "--tla2tools", bundledJar().toString()).assertEnds(2, "line 4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            show --json report.json                          | Unknown option
            show --workers 7                                 | Unknown option
            check --distributed raft/small                   | Unknown option
            check --write-traces --engine tlc raft/small     | --engine cannot be used with --write-traces
            verify raft --engine steps --tla2tools tools.jar | --engine cannot be used
            conform --tla2tools a.jar raft raft.ndjson       | For more modules, use --library
            show --tlc raft/figure-8                         | --tlc cannot be used on a trace
            """)
    void anOptionThatAsksForWhatCannotBeDoneIsRefused(String command, String message) {
        Run.of(command.split(" ")).assertEnds(2, message);
    }

    private static Path bundledJar() throws Exception {
        return Path.of(
                TLC.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private Path copy(String... files) throws IOException {
        Path specs = Files.createDirectory(folder.resolve("specs"));
        for (String file : files) {
            Files.copy(CASES.resolve(file), specs.resolve(file));
        }
        return specs;
    }

    /** The code refuses a step of a trace that it used to follow. */
    @Test
    void aNewRefusalIsNotRecordedAsExpected() throws Exception {
        String name = "traces/dns-cache/forget-time.itf.json";
        String followed = Files.readString(Repository.ROOT.resolve(name)).replaceFirst(",\\s*\"refusedAt\": 2", "");
        Files.createSymbolicLink(
                folder.resolve("specs"), Repository.ROOT.resolve("specs").toAbsolutePath());
        AtomicFile.write(folder.resolve(name), followed);
        Run.of("check", "dns-cache/forget-time", "--write-traces", "--home", folder.toString())
                .assertEnds(1, "is kept");
        assertEquals(followed, Files.readString(folder.resolve(name)));
    }

    @Tag("full")
    @Test
    void aLoopKeepsTheRefusedStepThatTheSearchLeavesOut() throws Exception {
        String name = "traces/raft-complete/no-check-quorum.itf.json";
        String refused = Files.readString(Repository.ROOT.resolve(name));
        Files.createSymbolicLink(
                folder.resolve("specs"), Repository.ROOT.resolve("specs").toAbsolutePath());
        AtomicFile.write(folder.resolve(name), refused);
        Run.of("check", "raft-complete/no-check-quorum", "--write-traces", "--home", folder.toString())
                .assertEnds(0, "which the new loop leaves out");
        assertEquals(refused, Files.readString(folder.resolve(name)));
    }

    @Test
    void aModelThatMissesItsViolationGetsNoTrace() {
        SpecSandbox home = new SpecSandbox(folder);
        home.module("specs/raft/S", "VARIABLE x\nInit == x = 0\nNext == x' = x\nZero == x = 0");
        home.write("specs/raft/models/wrong.cfg", """
                \\* @module S
                \\* @expect violates Zero
                INIT Init NEXT Next INVARIANT Zero
                """);
        Run.of("check", "raft/wrong", "--write-traces", "--home", folder.toString())
                .assertEnds(1, "raft/wrong: expected ", "; found VERIFIED");
        assertFalse(Files.exists(folder.resolve("traces")));
    }

    @Test
    void aCommittedCounterexampleMustBeABehaviourOfTheSpec() throws IOException {
        Files.createSymbolicLink(
                folder.resolve("specs"), Repository.ROOT.resolve("specs").toAbsolutePath());
        String name = "traces/dns-cache/stale-read.itf.json";
        Trace trace = Itf.read(Repository.ROOT.resolve(name));
        List<Trace.State> swapped = new ArrayList<>(trace.states());
        Collections.swap(swapped, 1, 2);
        Itf.write(new Trace(trace.header(), trace.variables(), swapped, trace.loop()), folder.resolve(name));

        Run.of("check", "dns-cache/stale-read", "--home", folder.toString())
                .assertEnds(1, "the counterexample differs");
    }

    @Test
    void coverageTracesAreWrittenAndOldOnesDeleted() throws Exception {
        Files.createSymbolicLink(
                folder.resolve("specs"), Repository.ROOT.resolve("specs").toAbsolutePath());
        Path coverage = folder.resolve("traces/dns-cache/coverage");
        AtomicFile.write(coverage.resolve("small-99.itf.json"), "{}");
        Run.of("check", "dns-cache/small", "--write-traces", "--home", folder.toString())
                .assertEnds(0, "small-01.itf.json: ", "small-99.itf.json: deleted");
        Run.of("conform", coverage.toString()).assertEnds(0, "traces as expected");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"Unnamed, Fails", "NamedPart, Whole"})
    void bothEnginesNameTheSameProperty(String name, String property) {
        check(CASES, name, "--engine", "both").assertEnds(1, "violates " + property);
    }

    /** Each kind of lazy constant, in each way that it can reach an action. All workers first need it at the same time. */
    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
        Mixed(0)                                               ; Cardinality(C) = 4000
        {p \\in [1..5 -> 1..6] \\cup [1..1 -> 1..6] : p[1] > 0} ; Cardinality(C) = 7782 /\\ <<6>> \\in C
        <<{p \\in [1..5 -> 1..6] \\cup [1..1 -> 1..6] : TRUE}>> ; Cardinality(C[1]) = 7782 /\\ <<6>> \\in C[1]
        LET f[n \\in 0..2] == IF n = 0 THEN Mixed(0) ELSE f[0] IN f ; C = [n \\in 0..2 |-> Mixed(0)]
        LET S == Mixed(0) IN {n \\in Nat : n = Cardinality(S)} ; 4000 \\in C
        Seq({Mixed(0)}) ; <<{}>> \\notin C /\\ <<Mixed(0)>> \\in C
        [<<Mixed(0)>> EXCEPT ![1] = {n \\in Nat : n = Cardinality(@)}] ; 4000 \\in C[1]
        Mixed(0) :> 1 ; \\A k \\in DOMAIN C : Cardinality(k) = 4000
        """)
    void workersDoNotDamageAConstant(String constant, String fact, @TempDir Path specs) throws Exception {
        for (String next : List.of(
                "Step(Made(0))",
                "\\E t \\in {<<Made(0)>>} : Step(t[1])",
                "x # 0 /\\ Step(Kept)",
                "LET K == Kept IN Step(K)")) {
            Files.writeString(specs.resolve("Race.tla"), """
        ---- MODULE Race ----
        EXTENDS FiniteSets, Integers, Sequences, TLC  VARIABLES x, holds
        Mixed(k) == {(i * 7919) %% 10007 : i \\in 1..4000}  Made(k) == %s  Kept == Made(0)
        Step(C) == x' = -x /\\ holds' = (%s)
        Init == x \\in 1..6 /\\ holds = TRUE  Next == %s  Inv == holds
        ====""".formatted(constant, fact, next));
            Files.writeString(specs.resolve("Race.cfg"), "INIT Init NEXT Next INVARIANT Inv");
            check(specs, "Race", "--workers", "3").assertEnds(0, "verified");
        }
    }

    private Run check(Path specs, String name, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("check", specs.resolve(name + ".cfg").toString(), "--output", folder.toString()));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }
}
