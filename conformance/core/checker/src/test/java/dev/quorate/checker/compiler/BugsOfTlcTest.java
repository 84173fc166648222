package dev.quorate.checker.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiler has none of the known bugs of TLC 1.7.3. The numbers are TLC's issues. */
class BugsOfTlcTest {
    private static final Path CASES = Path.of("src/test/resources/bundled-tlc").toAbsolutePath();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "Bug604, VERIFIED",
        "Bug725, VIOLATED",
        "Bug742, VIOLATED",
        "Bug798, VIOLATED",
        "Bug1145, VIOLATED",
        "Bug1407, VIOLATED",
        "Bug1433, VIOLATED",
        "Bug1440Tlc, VIOLATED"
    })
    void aReportedCaseGetsItsVerdict(String name, Verdict expected) {
        assertVerdict(expected, check(model(CASES, name)));
    }

    @Test
    void anErrorInATemporalPropertyIsNoSuccess1440() throws IOException {
        TlcResult result = temporal("<>(<<TRUE>>[x])");
        assertTrue(Set.of(Verdict.INVALID, Verdict.ERROR).contains(result.verdict()));
        assertTrue(result.message().contains(" domain"), result.message());
    }

    @ParameterizedTest
    @CsvSource({
        "<>TRUE, VERIFIED",
        "(x = 1) ~> TRUE, VERIFIED",
        "[](FALSE ~> (x = 2)), VERIFIED",
        "TRUE ~> (x = 2), VIOLATED",
        "(x = 1) ~> FALSE, VIOLATED"
    })
    void constantsCountInTemporalProperties604(String property, Verdict expected) throws IOException {
        assertVerdict(expected, temporal(property));
    }

    @Test
    void aViolationThatNeedsSeveralTableauNodesIsFound971() throws IOException {
        assertVerdict(Verdict.VIOLATED, temporal("[](x = 1 => [](x = 0 => [](x = 0)))"));
    }

    /** Each step can lead from (0, 0) to (1, 1) and to (2, 2). */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Pass(x', y')",
                "Through(Pick, x', y')",
                "LET Twice(u, v) == LET a == u IN Pass(a, v) IN Twice(x', y')",
                "Guarded(x') /\\ y' = x'",
                "Changes(x, x' \\in 0..2) /\\ y' = x'",
                "ENABLED (Pass(x', y') /\\ y' = 2) /\\ x' \\in 1..2 /\\ y' = x'"
            })
    void anArgumentIsEvaluatedAgainInAnotherState798(String step) throws IOException {
        assertStates(3, "x = 0 /\\ y = 0", "x = 0 /\\ (%s) /\\ x' = y'".formatted(step));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pass(x, y)", "Through(Pick, x, y)", "Guarded(x) /\\ y = x"})
    void anArgumentIsEvaluatedAgainInAnotherInitialState798(String initial) throws IOException {
        assertStates(2, initial + " /\\ x = y", "UNCHANGED <<x, y>>");
    }

    /** Each call uses its argument four times, and 4^20 evaluations would not end. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Same(20, x) = 0; TRUE",
                "TRUE; Same(20, x') = 1",
                "TRUE; ENABLED (Same(20, x) = x)",
                "TRUE; Same(20, x)' = 1 /\\ UNCHANGED Same(20, y)",
                "TRUE; ENABLED (Turned(20, <<x, 2>>) = <<x, 2>>)",
                "TRUE; ENABLED (x' \\in 0..2 /\\ Same(20, x') = 2)",
                "TRUE; ~ENABLED (x' \\in 0..2 /\\ Same(20, x') # x')"
            })
    void aRecursionEvaluatesEachArgumentOnce(String inInit, String inNext) throws IOException {
        assertStates(2, "x = 0 /\\ y = 0 /\\ " + inInit, "x' = 1 /\\ y' = y /\\ " + inNext);
    }

    @Test
    void aLazyFunctionSeesWhatIsAssignedAfterItsFirstUse() throws IOException {
        String both = "LET Op(f) == x' = f[1] /\\ y' = f[2] IN Op([i \\in 1..2 |-> IF i = 1 THEN 0 ELSE x'])";
        assertStates(1, both.replace("'", ""), both);
    }

    @Test
    void aLazyFunctionAsAGuardKeepsItsExceptsAndItsState1145() throws IOException {
        assertStates(3, "x = 0 /\\ [[i \\in Nat |-> FALSE] EXCEPT ![1] = TRUE][1] /\\ y = 0", """
                    /\\ [[i \\in 0..2 |-> FALSE] EXCEPT ![0] = TRUE][x] /\\ x' \\in 1..2
                    /\\ [i \\in 0..2 |-> x > i]'[0] /\\ y' = y""");
    }

    @Test
    void enabledBindsPrimedVariablesEverywhere725() throws IOException {
        assertFacts("""
                    I!InLambda
                    I!InPrimedLambda
                    I!InSort
                    I!InPrimedFunction
                    I!InArgument""");
    }

    @Test
    void aLazyFunctionKeepsItsExcepts1145And1302() throws IOException {
        assertFacts("""
                    SubSeq([Lazy EXCEPT ![1] = 7], 1, 2)[1] = 7
                    Append([Lazy EXCEPT ![1] = 7], 1) = <<7, 0, 1>>
                    [Lazy EXCEPT ![1] = 7] \\o <<>> = <<7, 0>>
                    Head([Lazy EXCEPT ![1] = 7]) = 7 /\\ Tail([Lazy EXCEPT ![2] = 7]) = <<7>>
                    <<7, 0>> = [Lazy EXCEPT ![1] = 7]
                    [Lazy EXCEPT ![1] = 7] \\in {7} \\X {0}
                    [Lazy EXCEPT ![1] = 7] \\notin Seq({0})
                    Cardinality({<<7, 0>>, [Lazy EXCEPT ![1] = 7]}) = 1
                    Head([[i \\in {1, 2} |-> x] EXCEPT ![1] = <<3>>]) = <<3>>
                    TRUE = LET f == [Lazy EXCEPT ![1] = 7] IN [f EXCEPT ![2] = 8] = <<7, 8>> /\\ <<7, 0>> = f
                    TRUE = LET f == [Lazy EXCEPT ![1] = 7] IN [f EXCEPT ![2] = 8] # <<>> /\\ f = <<7, 0>>
                    \\A g \\in {[Nested EXCEPT ![1][1] = 7]} : g[1] = <<7, 0>> /\\ g[2] = <<0, 0>>
                    TRUE = LET f == [Nested EXCEPT ![1][1] = 7] IN [f EXCEPT ![2] = 8] # <<>> /\\ f[1] = <<7, 0>>
                    ENABLED ([[i \\in 0..1 |-> FALSE] EXCEPT ![0] = TRUE][x] /\\ x' = 1)
                    <<>> = [i \\in {j \\in Nat : FALSE} \\cap {} |-> x] /\\ Len(None) = 0""");
    }

    @Test
    void theSubsetsOfAnEmptySetCanBeEnumeratedTwiceAtOnce() throws IOException {
        assertFacts("""
                    TRUE = \\E a, b \\in SUBSET {} : a = b
                    FALSE = \\A a, b \\in SUBSET {} : FALSE
                    Cardinality({<<a, b>> : a, b \\in SUBSET {}}) = 1""");
    }

    @Test
    void emptyPartsDecideAboutSets1407() throws IOException {
        assertFacts("""
                    [1..x -> {1}] = [1..x -> {2}]
                    [1..x -> {1}] = [{} -> {}] /\\ [1..x -> Seq({1})] = [{} -> Seq({2})]
                    [{1} -> 1..x] = [{2} -> {}]
                    [{} -> 1..x] # [{1} -> 1..x] /\\ [{1} -> 1..x] # [{} -> 1..x]
                    [{x} -> Nat \\ {0}] # [{1} -> Nat] /\\ [{x} -> {1}] # [{x} -> {2}]
                    [{1} -> [a : 1..x]] = [{2} -> Nat \\X {}]
                    [a : [1..x -> {1}]] = [a : [1..x -> {2}]]
                    [1..x -> {1}] \\X {1} = [1..x -> {2}] \\X {1}
                    SUBSET [1..x -> {1}] = SUBSET [1..x -> {2}]
                    [a : 1..x] = [b : {}] /\\ (1..x) \\X {1} = {2} \\X {}
                    IsFiniteSet([1..x -> Nat]) /\\ IsFiniteSet([Nat -> 1..x]) /\\ IsFiniteSet([Nat -> {x}])
                    IsFiniteSet([a : Nat, b : 1..x]) /\\ IsFiniteSet(Nat \\X (1..x)) /\\ IsFiniteSet(Seq(1..x))
                    ~IsFiniteSet([{x} -> Nat]) /\\ ~IsFiniteSet(Nat \\X {x}) /\\ ~IsFiniteSet(Seq({x}))""");
    }

    @Test
    void intervalsEndAtTheEndsOfTheIntegers1433() throws IOException {
        assertFacts("""
                    Top \\subseteq {Max - 1, Max} /\\ Top \\in SUBSET Nat
                    (\\A i \\in Top : i > 0) /\\ ~(\\E i \\in Top : i < 0)
                    {i \\in Top : TRUE} = {Max - 1, Max} /\\ {i - 1 : i \\in Top} = {Max - 2, Max - 1}
                    Top \\ {Max} = {Max - 1} /\\ Top \\cap {Max} = {Max} /\\ Top \\cup {1} = {1, Max - 1, Max}
                    [i \\in Top |-> 0] = (Max :> 0) @@ ((Max - 1) :> 0)
                    Cardinality({u \\in Top \\X Top : TRUE}) = 4 /\\ Cardinality(UNION {Top, Min..Min}) = 3
                    Cardinality({<<x>>, Min :> 0, (-1) :> 0, <<x>>, 5 :> 0, Min :> 0}) = 4
                    {<<x>>, Min :> 0, (-1) :> 0} = {(-1) :> 0, Min :> 0, <<x>>}
                    (x - 1) \\div 2 = -1""");
        assertStates(
                3,
                "x = 0 /\\ y \\in {{Max}, {Max - 1, Max}}",
                "x' = 0 /\\ \\E i \\in (Max - 1)..Max : y' \\in {i..Max, i..i}");
    }

    @Test
    void divisionRoundsDownWithoutTheModuleIntegers() throws IOException {
        String spec = "EXTENDS Naturals VARIABLE x Init == x = 0 Next == x' = x Inv == (x - 1) \\div 2 = x - 1";
        assertVerdict(Verdict.VERIFIED, check(spec, "INIT Init NEXT Next INVARIANT Inv"));
    }

    private TlcResult temporal(String property) throws IOException {
        return check(
                "VARIABLE x Spec == x = 0 /\\ [][x' \\in {0, 1}]_x Property == " + property,
                "SPECIFICATION Spec PROPERTY Property");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s  Inv == I!Use = Top + x", "Inv == LET %s IN I!Use = Top + x"})
    void anInstanceHasItsOwnConstantsInAModuleThatItExtends(String invariant) throws IOException {
        Files.writeString(folder.resolve("Shared.tla"), "---- MODULE Shared ----\nCONSTANT K  Top == K\n====");
        Files.writeString(folder.resolve("Part.tla"), "---- MODULE Part ----\nEXTENDS Shared  Use == Top\n====");
        String spec = "EXTENDS Naturals, Shared  VARIABLE x  Init == x = 0  Next == x' = x\n"
                + invariant.formatted("I == INSTANCE Part WITH K <- 7");
        assertVerdict(Verdict.VIOLATED, check(spec, "INIT Init NEXT Next INVARIANT Inv CONSTANT K = 1"));
        assertVerdict(Verdict.VERIFIED, check(spec, "INIT Init NEXT Next INVARIANT Inv CONSTANT K = 7"));
    }

    @Test
    void exceptChangesTheRightItemOfAnEvaluatedSequence() throws IOException {
        assertFacts("[TLCEval(<<x, 0>>) EXCEPT ![1] = 5] = <<5, 0>>");
    }

    @ParameterizedTest
    @CsvSource({
        "[](x # i), VIOLATED",
        "i > 0 => Never(i), VIOLATED",
        "IF i > 1 THEN Never(i) ELSE Never(9), VERIFIED",
        "Never(i + 5), VERIFIED",
        "[][x' # i]_x, VIOLATED",
        "[][x' = x + i]_x, VERIFIED",
        "x = i /\\ <>(x = 2), VIOLATED",
        "Rises(x + i), VERIFIED",
        "Rises(9 - x), VIOLATED",
        "Also(Never(i)), VIOLATED",
        "Counter(x + i)!Spec, VERIFIED",
        "Counter(x * 2)!Spec, VIOLATED"
    })
    void quantifiedSafetyNeedsNoFairBehaviour(String part, Verdict expected) throws IOException {
        Files.writeString(
                folder.resolve("Part.tla"),
                "---- MODULE Part ----\nEXTENDS Naturals  VARIABLE c  Spec == c < 2 /\\ [][c' = c + 1]_c\n====");
        @SuppressWarnings("InlineFormatString")
        String spec = """
        EXTENDS Naturals  VARIABLE x  Next == x' = x + 1  Spec == x = 0 /\\ [][Next]_x /\\ WF_x(Next)
        Counter(v) == INSTANCE Part WITH c <- v  Rises(v) == [][v' > v]_v  Also(P) == P /\\ <>(x = 1)
                    Low == x < 3  Never(k) == [](x # k)  Safe == \\A i \\in {1} : %s""";
        assertVerdict(expected, check(spec.formatted(part), "SPECIFICATION Spec CONSTRAINT Low PROPERTY Safe"));
    }

    @Test
    void aSplitPropertyKeepsItsLiveness() throws IOException {
        assertVerdict(Verdict.VIOLATED, temporal("\\A i \\in {0, 1} : [](x # 2) /\\ <>(x = i)"));
        assertVerdict(Verdict.VERIFIED, temporal("\\A i \\in {0} : [](x # 2) /\\ <>(x = i)"));
    }

    @Test
    void aTemporalOperatorTakesFormulas() throws IOException {
        assertVerdict(Verdict.VIOLATED, temporal("LET Leads(p, q) == p ~> q IN Leads(x = 0, x = 1)"));
        assertVerdict(Verdict.VERIFIED, temporal("LET Leads(p, q) == p ~> q IN Leads(x = 1, x # 0)"));
    }

    @Test
    void fairnessWithAnArgumentIsEnabledByTheVariablesOfItsInstance() throws IOException {
        Files.writeString(
                folder.resolve("Part.tla"),
                "---- MODULE Part ----\nVARIABLE c  Fair(A) == WF_c(A)  Moves == Fair(c' = 1)\n====");
        String spec = "VARIABLE x  Spec == x = 0 /\\ [][x' = x]_x  I == INSTANCE Part WITH c <- 0  Refines == I!Moves";
        assertVerdict(Verdict.VIOLATED, check(spec, "SPECIFICATION Spec PROPERTY Refines"));
    }

    @ParameterizedTest
    @CsvSource({
        "I!Use(LAMBDA k : k = K), true",
        "Via(LAMBDA k : k = K), true",
        "LET On(G(_)) == I!Use(LAMBDA j : G(j)) IN On(LAMBDA k : k = K), true",
        "Via(LAMBDA k : I!Use(LAMBDA j : j = k)), false"
    })
    void anOperatorThatAnInstanceWouldCaptureIsRefused(String call, boolean isRefused) throws IOException {
        Files.writeString(folder.resolve("Shared.tla"), "---- MODULE Shared ----\nCONSTANT K\n====");
        Files.writeString(folder.resolve("Part.tla"), "---- MODULE Part ----\nEXTENDS Shared  Use(F(_)) == F(K)\n====");
        @SuppressWarnings("InlineFormatString")
        String spec = """
                    EXTENDS Shared  VARIABLE x  Init == x = 0  Next == x' = x
                    I == INSTANCE Part WITH K <- 7  Via(F(_)) == I!Use(F)  Inv == x = 0 /\\ %s""";
        TlcResult result = check(spec.formatted(call), "INIT Init NEXT Next INVARIANT Inv CONSTANT K = 1");
        assertEquals(isRefused, result.verdict() != Verdict.VERIFIED, result.message());
    }

    @Test
    void aRecursionInAnInstanceMayAskWhatIsEnabled() throws IOException {
        Files.writeString(folder.resolve("Part.tla"), """
---- MODULE Part ----
EXTENDS Naturals  VARIABLE c  RECURSIVE Ask(_, _)
Ask(n, v) == IF n = 0 THEN ENABLED (c' = v) ELSE Ask(n - 1, (v + v) - (v + v))
====""");
        String spec = "VARIABLE x  Init == x = 0  Next == x' = x  I == INSTANCE Part WITH c <- x  Inv == I!Ask(20, x)";
        assertVerdict(Verdict.VERIFIED, check(spec, "INIT Init NEXT Next INVARIANT Inv"));
    }

    @Test
    void aChainOfDefinitionsInAnInvariantIsEvaluatedOnce() throws IOException {
        StringBuilder lets = new StringBuilder("LET a0 == x");
        StringBuilder calls = new StringBuilder("LET F0(v) == v = 0");
        for (int i = 0; i < 20; i++) {
            lets.append(" a%d == (a%d + a%<d) + (a%<d + a%<d)".formatted(i + 1, i));
            calls.append(" F%d(v) == F%d((v + v) + (v + v))".formatted(i + 1, i));
        }
        assertFacts(lets + " IN a20 = 0\n" + calls + " IN F20(x)");
    }

    @Test
    void aRecursionMayFilterASetOfMessages() throws IOException {
        String spec = """
EXTENDS Naturals, FiniteSets  VARIABLE msgs  RECURSIVE Tally(_)
Max(S) == CHOOSE m \\in S : \\A k \\in S : k <= m
Tally(S) == IF S = {} THEN 0 ELSE Cardinality({m \\in msgs : m.from = Max(S)}) + Tally(S \\ {Max(S)})
Init == msgs = {}  Next == \\E n \\in 1..5 : msgs' = msgs \\cup {[from |-> n]}
Inv == Tally(1..14) = Cardinality(msgs)""";
        assertVerdict(Verdict.VERIFIED, check(spec, "INIT Init NEXT Next INVARIANT Inv"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"INVARIANT Inv", "INVARIANT DeadEnds", "PROPERTY Fills"})
    void aConditionMayHoldInBillionsOfWays(String goal) throws IOException {
        String spec = """
EXTENDS Naturals  VARIABLE msgs  Fine(k) == \\A i \\in 1..5 : \\E j \\in 1..200 : k > 0
Next == \\E n \\in 1..5 : msgs' = msgs \\cup {[from |-> n]}  Inv == \\A m \\in msgs : Fine(m.from)
                    DeadEnds == \\A m \\in msgs : TRUE \\/ (Fine(m.from) /\\ FALSE)
Spec == msgs = {} /\\ [][Next]_msgs /\\ WF_msgs(Inv /\\ msgs' = {})  Fills == []<>(msgs = {})""";
        assertVerdict(Verdict.VERIFIED, check(spec, "SPECIFICATION Spec " + goal));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Spec INVARIANT Behind",
                "Spec INVARIANT InJava",
                "Spec PROPERTY Grows",
                "Spec ACTION_CONSTRAINT Moves",
                "Eager",
                "Fair PROPERTY Empties"
            })
    void whatTlcNeverEvaluatesMayTakeForEver(String goal) throws IOException {
        String spec = """
                    EXTENDS Naturals, TLC  VARIABLE msgs  Long(k) == \\A i, j, l \\in 1..9999 : k > 0
                    Next == \\E n \\in 1..5 \\ msgs : msgs' = msgs \\cup {n}  Spec == msgs = {0} /\\ [][Next]_msgs
                    Behind == \\E m \\in msgs : m = 0 \\/ Long(m)
                    InJava == 1 \\in msgs => \\A m \\in msgs : m < 9 \\/ SUBSET (m..30) \\subseteq {{}} \\cup SUBSET Nat
Moves == msgs' # msgs \\/ Long(1)  Grows == [][Moves]_msgs
                    Put(n) == msgs = {} /\\ msgs' = {n}
                    Eager == msgs = {0} /\\ [][Next \\/ (msgs # {} /\\ Put(IF Long(1) THEN 1 ELSE 2))]_msgs
                    Fair == Spec /\\ WF_msgs((TRUE \\/ ~Long(1)) /\\ msgs' = {})  Empties == <>(msgs = {})""";
        assertVerdict(Verdict.VERIFIED, check(spec, "CHECK_DEADLOCK FALSE SPECIFICATION " + goal));
    }

    @Test
    void anOldValueBelongsToTheExceptAroundIt() throws IOException {
        assertFacts("[<<1>> EXCEPT ![1] = LET F(k) == @ + k IN [<<7>> EXCEPT ![1] = F(@ + x)]] = << <<8>> >>");
    }

    @Test
    void printingAFunctionLeavesItAlone726() throws IOException {
        assertFacts("TRUE = LET f == (2 :> x) @@ (1 :> 7) IN PrintT(f) /\\ f[1] = 7");
    }

    @Test
    void aVariableBelowALetCanBeAssigned() throws IOException {
        assertStates(2, "x = 0 /\\ y = 0", "(LET v == x IN v)' = 1 /\\ y' = y");
    }

    @Test
    void aConstantIsUnchanged() throws IOException {
        assertStates(2, "x = 0 /\\ y = 0", "x' = 1 /\\ UNCHANGED <<Max, y>>");
    }

    @Test
    void fairnessMayBeWrittenWithLeadsTo() throws IOException {
        String spec = """
        Range(f) == {f[x] : x \\in DOMAIN f}  VARIABLE x
        Spec == x = 0 /\\ [][x' = 1]_x /\\ ([](x = 0) ~> (x = 1))
        Reaches == \\A n \\in Range(<<0, %d>>) : <>(x = n)""";
        assertVerdict(Verdict.VERIFIED, check(spec.formatted(1), "SPECIFICATION Spec PROPERTY Reaches"));
        assertVerdict(Verdict.VIOLATED, check(spec.formatted(2), "SPECIFICATION Spec PROPERTY Reaches"));
    }

    private void assertStates(int distinct, String initial, String next) throws IOException {
        @SuppressWarnings("InlineFormatString")
        String spec = """
                    EXTENDS Integers
                    VARIABLES x, y
                    Max == 2147483647
                    Pick(u, v) == u \\in {1, 2} /\\ v \\in {1, 2} /\\ u = v
                    Pass(u, v) == LET w == u IN Pick(w, v)
                    Through(Op(_, _), u, v) == LET w == u IN Op(w, v)
                    Tries(u, isSmall) == u \\in {3, 1, 2, 0} /\\ (IF isSmall THEN TRUE ELSE FALSE) /\\ isSmall
                    Guarded(u) == Tries(u, u \\in 1..2)
                    Changes(v, step) == v + 0 = 0 /\\ <<step>>_v
                    RECURSIVE Same(_, _), Turned(_, _)
                    Turned(n, f) == IF n = 0 THEN f ELSE Turned(n - 1, [i \\in DOMAIN f |-> f[3 - i] + 0 * f[i]])
                    Same(n, v) == IF n = 0 THEN v ELSE Same(n - 1, (v + v) - (v + 0 * v))
                    Init == %s
                    Next ==
                    %s""";
        TlcResult result = check(spec.formatted(initial, next), "INIT Init NEXT Next CHECK_DEADLOCK FALSE");
        assertVerdict(Verdict.VERIFIED, result);
        assertEquals(distinct, result.distinct());
    }

    /** Each line is true. It mentions x, which is 0, so that TLC evaluates it during the search. */
    void assertFacts(String facts) throws IOException {
        StringBuilder spec = new StringBuilder("""
                    EXTENDS Integers, Sequences, FiniteSets, TLC
                    VARIABLES x, r, t
                    I == INSTANCE Inner WITH p <- r, r <- t
                    Init == x = 0 /\\ r = 0 /\\ t = 0
                    Next == UNCHANGED <<x, r, t>>
                    Max == 2147483647
                    Min == -Max - 1
                    Top == (Max - 1 + x)..Max
                    \\* Recursive functions stay lazy.
                    Lazy[i \\in 1..2] == IF i = 1 THEN x ELSE Lazy[1]
                    Nested[i \\in 1..2] == IF i = 1 THEN <<x, x>> ELSE Nested[1]
                    None[i \\in 2..x] == None[i]
                    """);
        StringBuilder configuration = new StringBuilder("INIT Init NEXT Next");
        List<String> lines = facts.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            spec.append("Line%d == %s\n".formatted(i + 1, lines.get(i)));
            configuration.append(" INVARIANT Line").append(i + 1);
        }
        assertVerdict(Verdict.VERIFIED, check(spec.toString(), configuration.toString()));
    }

    TlcResult check(String spec, String configuration) throws IOException {
        Files.writeString(folder.resolve("Case.tla"), "---- MODULE Case ----\n" + spec + "\n====\n");
        Files.writeString(folder.resolve("Case.cfg"), configuration + "\n");
        return check(model(folder, "Case"));
    }

    private TlcResult check(Model model) {
        return new ModelChecker(model, List.of(folder, CASES)).check();
    }

    private static void assertVerdict(Verdict expected, TlcResult result) {
        assertEquals(expected, result.verdict(), result.message());
    }

    private static Model model(Path folder, String name) {
        return ModelFile.readPlain(
                folder.resolve(name + ".cfg"), name, folder.resolve(name + ".tla"), Expectation.VERIFIED);
    }
}
