package dev.quorate.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.spec.Spec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole proofs. Each test changes a few lines of one tiny spec, mostly to get a wrong "proved". */
@NeedsSolver
class ProverTest {
    /** Nodes vote once, and a counter counts the votes. */
    private static final String SPEC = """
            ASSUME IsFiniteSet(Node) /\\ Limit \\in Nat
            TypeOK == vote \\in [Node -> Nat] /\\ count \\in Int
            Init == vote = [n \\in Node |-> 0] /\\ count = 0
            Once(n) == vote[n] = 0
            Vote(n, v) == Once(n) /\\ vote' = [vote EXCEPT ![n] = v] /\\ count' = count + 1
            Next == \\E n \\in Node, v \\in 1..2 : Vote(n, v)
            Counted == count >= 0 /\\ \\A n \\in Node : vote[n] > 0 => count > 0
            Inductive == TypeOK /\\ Counted
            Chosen(v) == 2 * Cardinality({n \\in Node : vote[n] = v}) > Cardinality(Node)
            Claim == ~(Chosen(1) /\\ Chosen(2))
            Safety == Claim
            """;

    private static final String CONSTANTS = "Node = {n1, n2} Limit = 2 ";

    private final Modules modules;

    ProverTest(@TempDir Path folder) {
        modules = new Modules(folder);
    }

    @Test
    void aTrueClaimIsProvedAndAllThatIsTrustedIsListed() {
        Result result = prove();
        assertEquals(Status.OK, result.status(), result.problems().toString());
        assertEquals("proved Claim", result.fact("found"));
        assertEquals(
                "[ASSUME IsFiniteSet(Node) /\\ Limit \\in Nat, any two majorities of Node share an element, and one exists unless it is empty]",
                result.fact("trusted"));
    }

    @Test
    void aStepThatBreaksTheInvariantIsShownWithItsState() {
        Result result =
                prove("Counted == count = 0 /\\ \\A n \\in Node : vote[n] = 0", "Next == \\E n \\in Node : Vote(n, 1)");
        assertEnds(Status.FAILED, "It is false that Vote keeps Counted, and TLC's evaluator confirms it", result);
        assertEnds(Status.FAILED, "need not be reachable, the invariant holds:\n    count = 0\n", result);
        assertEnds(Status.FAILED, "Counted does not hold:\n    count = 1\n", result);
        assertEquals("the proof fails", result.fact("found"));
    }

    @Test
    void aConcreteStateMayHaveTheNegativeNumbersOfTheSpec() {
        Result result = prove("Init == vote = [n \\in Node |-> 0] /\\ count = -1", "Counted == count = -1");
        assertEnds(Status.FAILED, "the invariant holds:\n    count = -1\n", result);
    }

    @Test
    void anInitialStateThatBreaksTheInvariantFails() {
        assertEnds(Status.FAILED, "Init implies Counted", prove("Counted == count > 0"));
    }

    @Test
    void aNextStateOutsideTheTypesFails() {
        assertEnds(Status.FAILED, "Vote keeps TypeOK", prove("TypeOK == vote \\in [Node -> 0..1] /\\ count \\in Int"));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "(\\E n \\in Node : TRUE) /\\ (\\A n \\in Node : vote[n] = 1) => Chosen(1)",
                "\\A n \\in Nat : \\E m \\in Nat : m > n",
                "\\E i \\in Int : i + 1 = count",
                "\\A n \\in Node : \\E S \\in SUBSET Node : n \\in S",
                "\\E S \\in SUBSET Node : S = {}",
                "\\A S \\in SUBSET Node : Cardinality(S) <= Cardinality(Node)",
                "\\A i \\in 0..Limit - 1 : (i + 1) % Limit < Limit",
                "\\A n \\in Node \\ {\"none\"} : n # \"none\""
            })
    void aTrueClaimIsProved(String claim) {
        assertProved("Claim == " + claim);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "\\A S \\in SUBSET Nat : Cardinality(S) >= 0 \\/ Cardinality(S) < 0",
                "IsFiniteSet(Nat)",
                "\\A i \\in 2..3 : i \\notin {d \\in 1..3 : 7 % d = 1}",
                "(count + Limit) % Limit = count",
                "\"none\" \\notin Node",
                "\\A <<a, b>> \\in {<<1, 2, 3>>} : a < b"
            })
    void aClaimThatIsFalseOrHasNoValueIsNotProved(String claim) {
        assertFalse(prove("Claim == " + claim).passed());
    }

    @Tag("long")
    @Test
    void majoritiesMeetIfOneNodeJoinsButNotIfTwoDo() {
        String most = "Most(S) == {Q \\in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}";
        String claim =
                "Claim == \\A S \\in SUBSET Node, a, b \\in Node : \\A P \\in Most(S), Q \\in Most(S \\cup {a, %s}) : P \\cap Q # {}";
        assertProved(most, claim.formatted("a"));
        assertEnds(
                Status.FAILED,
                "implies Claim",
                prove(modules.model("proof", write(most, claim.formatted("b")), "Node = {n1, n2, n3} Limit = 2")));
    }

    @Test
    void anInvariantMayBeTheOnlyReasonWhyASetIsFinite() {
        assertProved(
                "Once(n) == \\A m \\in Node : vote[m] = 0", "Counted == Cardinality({n \\in Node : vote[n] > 0}) <= 1");
    }

    @Test
    void aStepMayUseAndTestTheValuesThatItHasGiven() {
        String next = "Next == \\E n \\in Node : vote' \\in [Node -> 0..1] /\\ count' = vote'[n]";
        assertProved(next + " /\\ count' > 0");
        assertEnds(Status.FAILED, "Next keeps Counted", prove(next));
    }

    @Test
    void aPropertyOfStepsIsProvedOrRefuted() {
        assertProved("StepSafety == count = 0 /\\ [][count' > count]_count");
        assertEnds(
                Status.FAILED,
                "Init implies StepSafety",
                prove("StepSafety == count = 1 /\\ [][count' > count]_count"));
        assertEnds(
                Status.FAILED, "a step that StepSafety does not allow", prove("StepSafety == [][count' < count]_vote"));
    }

    @Test
    void anActionThatIsIdleOrLateStopsNoProof() {
        Result result = prove(
                "Done == UNCHANGED <<vote, count>>  Late == count = 99 /\\ count' = 1 /\\ UNCHANGED vote",
                "Next == Done \\/ Late");
        assertEquals(Status.OK, result.status());
        assertEquals("[no small state was found that allows Late]", result.fact("notes"));
    }

    @Test
    void aMissingAssumptionIsSuspected() {
        assertEnds(Status.UNDECIDED, "Is an ASSUME missing?\n    Limit = 0", prove("Claim == Limit > 0"));
    }

    @Test
    void neitherAnErrorOfTlcNorABoundMakesATrueClaimFalse() {
        String claim = "Claim == \\E i \\in Numbers : i - 40 > count";
        assertUndecided("Numbers == Nat", claim);
        assertEquals(Status.UNDECIDED, prove(bounded(claim)).status());
        assertEquals(
                Status.FAILED,
                prove(bounded("Claim == \\A i \\in Numbers : i <= count")).status());
    }

    @Test
    void anAssumptionThatHoldsOnlyWithABoundProvesNothing() {
        assertTrue(rejection(bounded("ASSUME \\A i \\in Numbers : i <= 3")).contains("imply FALSE"));
        assertEnds(
                Status.UNDECIDED,
                "not shown to satisfy",
                prove(bounded("ASSUME \\A i \\in Numbers : i - 40 <= Limit")));
    }

    @Test
    void aFalseAssumptionAboutAHiddenDefinitionProvesNothing() {
        assertEnds(
                Status.UNDECIDED,
                "not shown to satisfy",
                prove("F(i) == i + 7  Hidden == {\"F\"}  ASSUME \\A i \\in Nat : F(i) \\in 0..9"));
        assertTrue(rejection(bounded("B == Numbers  Hidden == {\"B\"}  ASSUME B \\subseteq 0..3"))
                .contains("must not replace"));
    }

    @Test
    void aReplacementCannotReachIntoABase() {
        modules.write("Rules", "VARIABLE x  Act == x' = x  Step == Act");
        modules.write("LowProof", "VARIABLE x  R == INSTANCE Rules  Inductive == TRUE  Spec == x = 0 /\\ [][R!Step]_x");
        Path layer = modules.write(
                "TinyProof", "EXTENDS Rules  Base == INSTANCE LowProof  Init == x = 0  Next == Act  Bad == x' = 1");
        String message = rejection(modules.model("proof", layer, "Act <- Bad"));
        assertTrue(message.contains("must not replace"), message);
    }

    @Test
    void norIntoItsAssumptions() {
        modules.write("Shared", "VARIABLE x  Fits(n) == n = {}  Always(n) == TRUE");
        modules.write("LowProof", "EXTENDS Shared  CONSTANT N  ASSUME Fits(N)  Inductive == x = N  Spec == x = N");
        Path layer = modules.write(
                "TinyProof", "EXTENDS Shared  CONSTANT N  Base == INSTANCE LowProof  Init == x = N  Next == x' = x");
        Model model = modules.model("proof", layer, "N = {}");
        String message = assertThrows(
                        BadInputException.class,
                        () -> Spec.with(model, List.of(), Map.of("Fits", "Always"), Spec::name))
                .getMessage();
        assertTrue(message.contains("must not replace"), message);
    }

    @Test
    void aLayerCannotChangeWhatItsBaseMeans() {
        modules.write("Twin", "VARIABLE y  Base == INSTANCE Loose WITH x <- y");
        modules.write("Loose", "VARIABLE x  Spec == TRUE");
        modules.write("Rules", "VARIABLE x  Base == INSTANCE Loose");
        modules.write("LowProof", "CONSTANT N  VARIABLE x  Inductive == x = N  Spec == x = N");
        modules.write("Lies", "VARIABLE x  Lemmas == x = 0");
        modules.write("Wrapper", "VARIABLE x  Base == INSTANCE Lies");
        Map.of(
                        "VARIABLE x  INSTANCE Wrapper  Base == INSTANCE LowProof WITH N <- {}",
                        "Base!Lemmas does not come from",
                        "VARIABLE x  Init == x = 0  Next == x' = x\n====\n---- MODULE NaturalsInduction ----\nASSUME FALSE",
                        "one module in each file",
                        "EXTENDS Rules, Twin",
                        "two meanings",
                        "EXTENDS Rules  Base == INSTANCE LowProof WITH N <- {}",
                        "two meanings",
                        "VARIABLE x  Base == INSTANCE LowProof WITH N <- 2",
                        "by an ASSUME",
                        "EXTENDS FiniteSets  VARIABLE x  Base == INSTANCE LowProof WITH N <- Cardinality({})",
                        "by an ASSUME")
                .forEach((text, expected) -> {
                    String message = rejection(modules.model(
                            "proof", modules.write("TinyProof", text + "  Init == x = 0  Next == x' = x"), ""));
                    assertTrue(message.contains(expected), message);
                });
    }

    private Model bounded(String change) {
        return modules.model("proof", write("Numbers == Nat  Few == 0..3", change), CONSTANTS + "Numbers <- Few");
    }

    @Test
    void whatTheModelSaysIsUsedOrListed() {
        Path module = write("Crash == count' = -1 /\\ UNCHANGED vote");
        assertEquals(
                "the proof fails with Next <- Crash",
                prove(modules.model("proof", module, CONSTANTS + "Next <- Crash"))
                        .fact("found"));
        assertFalse(prove(modules.model(
                        "proof", write("Other(s) == count", "Claim == Len(<<>>) = 0"), CONSTANTS + "Len <- Other"))
                .passed());
        Model more = modules.model(
                "proof",
                write("Two == 2  Zero == count = 0"),
                CONSTANTS + "Two = 3 CONSTRAINT Zero INVARIANTS Claim Zero");
        assertEquals(
                "[the model's Two = 3, CONSTRAINT Zero, INVARIANT Zero]",
                prove(more).fact("ignored"));
    }

    @Tag("long")
    @Test
    void aLayerUsesItsBaseOnlyIfThatIsProvedAndKept() {
        String spec = "Spec == Init /\\ [][Next]_<<vote, count>>";
        String assumed = "IsFiniteSet(Node) /\\ Limit \\in Nat";
        assertTrue(assertThrows(
                        BadInputException.class, () -> proveLayer(model("Hidden == {}", spec), assumed, "Base!Next"))
                .getMessage()
                .contains("cannot have Hidden"));
        assertEquals(Status.OK, proveLayer(model(spec), assumed, "Base!Next").status());
        assertEnds(
                Status.FAILED, "keeps Base!Spec", proveLayer(model(spec), assumed, "count' = -1 /\\ UNCHANGED vote"));
        assertEnds(
                Status.UNDECIDED,
                "the ASSUME at TinyProof",
                proveLayer(model(spec), "IsFiniteSet(Node) /\\ Limit \\in Int", "Base!Next"));
        assertEnds(
                Status.UNDECIDED,
                "builds on TinyProof, which is not proved",
                proveLayer(model("Counted == count = 0", spec), assumed, "Base!Next"));
    }

    private Result proveLayer(Model base, String assumed, String next) {
        Path module = modules.write("UpperProof", """
        EXTENDS Integers, FiniteSets CONSTANTS Node, Limit VARIABLES vote, count
        Base == INSTANCE TinyProof  ASSUME %s
        Init == Base!Init  Next == %s  Inductive == TRUE  Safety == count >= 0""".formatted(assumed, next));
        Model layer = ModelFile.readPlain(base.file(), "upper", module, Expectation.VERIFIED);
        return new Prover(modules.catalog(base, layer), 0).prove(layer, any -> {});
    }

    @Test
    void aStepInBracketsIsTheActionOrLeavesOnlyItsSubscriptUnchanged() {
        String vote = "Next == \\E n \\in Node, v \\in 1..2 : ";
        assertProved(vote + "[Vote(n, v)]_<<vote, count>>");
        String lowers = "[Vote(n, v) /\\ count' >= 0]_vote /\\ count' = count - 1";
        assertEnds(Status.FAILED, "keeps Counted", prove(vote + lowers));
    }

    @Test
    void theNameOfATheoremMeansItsStatementWhichIsNotTrusted() {
        assertProved("Claim == TRUE THEOREM Named == count >= 0", "Safety == Named");
        assertEnds(Status.FAILED, "implies", prove("Claim == TRUE THEOREM Named == count = 0", "Safety == Named"));
    }

    @Test
    void theConstantsOfTheModelAreNotAssumed() {
        assertUndecided("Claim == \\E n \\in Node : TRUE");
        assertUndecided("Claim == \\A a, b, c \\in Node : a = b \\/ b = c \\/ a = c");
        assertUndecided("Claim == Limit = 2");
    }

    @Test
    void anActionThatIsNeverPossibleLeavesTheProofUndecided() {
        assertEnds(Status.UNDECIDED, "allows Vote. So the proof may be vacuous", prove("Once(n) == vote[n] < 0"));
        assertEnds(Status.UNDECIDED, "allows Vote", prove("Once(n) == FALSE"));
        assertEnds(Status.UNDECIDED, "allows Init", prove("Init == vote = [n \\in Node |-> 0] /\\ count \\in {}"));
    }

    @Test
    void aFalseOrContradictoryAssumptionIsRejected() {
        assertRejected("an ASSUME of TinyProof does not hold", "ASSUME Limit > 2");
        assertRejected("an ASSUME of TinyProof does not hold", "ASSUME Limit = 2 /\\ Limit # 2");
    }

    /** TLC's own check leaves out axioms. */
    @Test
    void aContradictoryAxiomProvesNothing() {
        assertRejected("does not hold", "AXIOM Limit < Limit", "Claim == FALSE");
    }

    @Test
    void aValueOutsideTheDomainProvesNothing() {
        assertEnds(Status.UNDECIDED, "implies Claim", prove("Claim == [i \\in 1..2 |-> 0][count] = 0"));
        assertEnds(Status.UNDECIDED, "fixes the value of Counted", prove("Counted == <<0>>[count + 1] = 0"));
        assertEnds(Status.UNDECIDED, "fixes the value of Vote", prove("Once(n) == <<0>>[count + 1] = 0"));
        assertEnds(Status.UNDECIDED, "implies Claim", prove("Claim == [a |-> 1].b = 2"));
    }

    @Test
    void aChoiceIsKnownOnlyToSatisfyItsCondition() {
        assertEquals(
                Status.OK, prove("Claim == (CHOOSE i \\in 1..3 : i > 1) >= 2").status());
        assertUndecided("Claim == (CHOOSE i \\in 1..3 : i > 1) = 2");
        assertEnds(Status.UNDECIDED, "implies Claim", prove("Claim == (CHOOSE i \\in 1..Limit : i > 5) > 5"));
    }

    /** Taken for a candidate, the missing field would show that 5 is in 1..Limit. */
    @Test
    void aChoiceThatIsNeverMadeTeachesTheSolverNothing() {
        assertEnds(
                Status.FAILED,
                "implies Claim",
                prove(
                        "Claim == IF count < 0 THEN 0 < CHOOSE i \\in {[a |-> 1].b} \\cup 1..Limit : i = 5 ELSE Limit > 4"));
    }

    @Test
    void aHintBringsNoUnprovedFact() {
        assertEnds(
                Status.FAILED,
                "implies Claim",
                prove("Claim == count = 0", "Zero == count = 0", "ClaimBy == Zero /\\ Claim"));
    }

    @Test
    void aLemmaCanUseNeitherItselfNorALaterOne() {
        Result result = prove(
                "Zero == count = 0",
                "Same == count = 0",
                "Lemmas == Zero /\\ Same",
                "ZeroBy == Zero /\\ Same",
                "SameBy == Zero");
        assertEnds(Status.FAILED, "implies Zero", result);
    }

    @Test
    void aHiddenDefinitionIsKnownOnlyByTheAssumptions() {
        String hidden = "Two == 2  Hidden == {\"Two\"}  ASSUME Two \\in Nat";
        assertUndecided(hidden, "Claim == Two = 2");
        assertEquals(Status.OK, prove(hidden, "Claim == Two >= 0").status());
    }

    @Test
    void aDefinitionThatDependsOnTheStateCannotBeHidden() {
        assertRejected("constant definitions", "H == IF Limit = 2 THEN 0 ELSE (2 * count) % 3", "Hidden == {\"H\"}");
    }

    @Test
    void aBoundOfTheModelDoesNotLeakIntoTheProof() {
        write("Numbers == Nat", "Claim == \\A i \\in Numbers : i <= 1");
        Path root = modules.write("MCTiny", "EXTENDS TinyProof Few == 0..1");
        for (String bound : List.of("Numbers <- Few", "Numbers = {0, 1}", "Claim = TRUE")) {
            Result result = prove(modules.model("proof", root, CONSTANTS + bound));
            assertFalse(result.passed(), bound);
        }
    }

    @Test
    void anAssumptionOfTheModelDoesNotLeakIntoTheProof() {
        write("Claim == Limit = 2");
        Path root = modules.write("MCTiny", "EXTENDS TinyProof ASSUME Limit = 2");
        assertEnds(Status.UNDECIDED, "implies Claim", prove(modules.model("proof", root, CONSTANTS)));
    }

    @Test
    void theReplacementOfAFaultIsPartOfTheProof() {
        write(
                "Counted == count = 0 \\/ \\E n \\in Node : vote[n] > 0",
                "Yes(v) == v > 0",
                "Next == \\E n \\in Node, v \\in 0..1 : Yes(v) /\\ Vote(n, v)");
        Path root = modules.write("MCTiny", "EXTENDS TinyProof Dropped(v) == TRUE");
        Model plain = modules.model("proof", root, CONSTANTS);
        Model fault = modules.model("fault", root, CONSTANTS + "Yes <- Dropped");
        Prover prover = new Prover(modules.catalog(plain, fault), 0);
        assertEquals(Status.OK, prover.prove(plain, any -> {}).status());
        Result result = prover.prove(fault, any -> {});
        assertEnds(Status.FAILED, "keeps Counted", result);
        assertEquals("the proof fails with Yes <- Dropped", result.fact("found"));
    }

    @ParameterizedTest
    @CsvSource({
        "Limit = 3, has no fault of the form",
        "Once <- [TinyProof] Again, has no fault of the form",
        "Once <- Again, uses the definition that it replaces"
    })
    void aFaultThatCannotBeAppliedIsRejected(String change, String reason) {
        write();
        Path root = modules.write("MCTiny", "EXTENDS TinyProof Again(n) == count > 0 \\/ Once(n)");
        Model fault = modules.model("fault", root, CONSTANTS + change);
        Prover prover = new Prover(modules.catalog(modules.model("proof", root, CONSTANTS), fault), 0);
        String message = assertThrows(BadInputException.class, () -> prover.prove(fault, any -> {}))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void theProofIsAboutSpecIfThatAllowsMoreThanInitAndNext() {
        assertEnds(
                Status.FAILED,
                "keeps Counted",
                prove("Spec == Init /\\ [][Next \\/ (count' = -1 /\\ vote' = vote)]_<<vote, count>>"));
        assertRejected("Spec must have", "Spec == Init /\\ [][Next]_vote");
        assertEnds(Status.FAILED, "Init implies Counted", prove("Spec == TypeOK /\\ [][Next]_<<vote, count>>"));
        assertEquals(
                Status.OK,
                prove("Spec == Init /\\ [][Next]_<<vote, <<count>>>> /\\ WF_vote(Next)")
                        .status());
    }

    @Test
    void aModuleThatHidesAStandardOneIsRejected() {
        modules.write("FiniteSets", "IsFiniteSet(S) == TRUE  Cardinality(S) == 7");
        assertRejected("hides a standard module");
    }

    @Test
    void largeNumbersNeitherOverflowNorStallTheSearchForStates() {
        assertRejected("too large", "D(i) == i + i", "Claim == count < " + "D(".repeat(64) + 1 + ")".repeat(64));
        assertEquals(Status.OK, prove("Counted == count > -100000000").status());
    }

    /** TLC's module Naturals says {@code Nat == {}}, and leaves the rest to Java. */
    @Test
    void theStandInsOfAStandardModuleAreNotBelieved() {
        modules.write("Other", "EXTENDS Naturals CONSTANT C");
        assertRejected("does not know I!Nat", "I == INSTANCE Other WITH C <- 1", "Claim == \\A i \\in I!Nat : FALSE");
    }

    @Test
    void aLocalDefinitionCannotPassForAClaim() {
        assertEquals(
                "proved Safety",
                prove("Safety == LET Wrong == TRUE IN Wrong", "Wrong == FALSE").fact("found"));
        modules.write("Other", "CONSTANT C  Holds == C");
        assertEquals(
                "proved Safety",
                prove(
                                "Safety == LET I == INSTANCE Other WITH C <- TRUE IN I!Holds",
                                "I == INSTANCE Other WITH C <- FALSE")
                        .fact("found"));
    }

    @ParameterizedTest
    @CsvSource({"Init", "Next", "Inductive", "Safety"})
    void aMissingDefinitionIsNamed(String name) {
        modules.write("TinyProof", text().replace("\n" + name + " ==", "\nOld =="));
        Model model =
                modules.model("proof", modules.write("MCTiny", "EXTENDS TinyProof " + name + " == Old"), CONSTANTS);
        assertEquals("TinyProof.tla: the module must define " + name + ", without parameters", rejection(model));
    }

    /** The sign § marks the place. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            Claim == §count * count >= 0;                                  multiplies only by a fixed number
            Claim == §2 \\div count < 2;                                   divides only by a fixed positive number
            Claim == §RandomElement(0..1) < 2;                             does not know RandomElement
            Claim == §RandomSubset(1, Node) # {};                          which TLC computes in Java
            Inductive == §Counted;                                         must give the type of count
            Claim == §\\A x : x = x;                                       does not know UnboundedForall
            Claim == §LET RECURSIVE F(_) F(i) == F(i) IN F(1);             the recursive operator F
            Claim == LET §f[i \\in Nat] == f[i] IN f[1];                   a recursive function
            Claim == §SelectSeq(<<1>>, LAMBDA i : TRUE) = <<>>;            does not know SelectSeq
            Claim == §ENABLED Next;                                        does not know ENABLED
            StepSafety == §[](count >= 0);                                 of temporal formulas
            Claim == §count' = count;                                      knows a prime only
            Claim == §count # "none";                                      needs a number here, but this is a string
            Claim == §1 \\notin Node;                                      needs an element of a constant here
            Claim == §Len(vote) >= 0;                                      needs a sequence here
            Claim == §\\A f \\in [Node -> Nat] : f = f;                    cannot go through a set of functions
            Claim == \\A i \\in Nat : i = §CHOOSE j \\in Nat : j = i;      CHOOSE that depends on a quantified name
            Claim == (§IF count = 0 THEN [a |-> 1] ELSE [b |-> 1]) # <<>>; the same fields
            TypeOK == count \\in Int /\\ vote \\in [1..§count -> Nat];     depends on the variable count
            Next == §count' = 1;                                           Next gives vote no value
            Next == UNCHANGED vote /\\ §count' > count;                    count, which has no value here
            Hidden == {§"Init"};                                           name constant definitions
            """)
    void aRefusalNamesFileLineAndColumn(String marked, String reason) {
        String line = marked.replace("§", "");
        String message = rejection(model(line));
        int number = text(line).lines().toList().indexOf(line) + 1;
        assertTrue(message.startsWith("TinyProof.tla:%d:%d: ".formatted(number, marked.indexOf('§') + 1)), message);
        assertTrue(message.contains(reason), message);
    }

    @Test
    void aFormulaThatIsNoTypeIsNotTakenForOne() {
        assertRejected(
                "the type of On",
                "On(n) == TRUE",
                "Hidden == {\"On\"}",
                "ASSUME \\A n \\in Node : On(n)",
                "Claim == \\A n \\in Node : On(n)");
        assertTrue(prove("F(i) == i", "Hidden == {\"F\"}", "ASSUME \\A i \\in 1..2 : F(i) \\in {i}")
                .fact("ignored")
                .contains("depends on i"));
    }

    /** A change takes the place of the line that defines the same name. A new line comes before the next change. */
    private static String text(String... changes) {
        List<String> lines = new ArrayList<>(SPEC.lines().toList());
        int place = lines.size();
        for (int i = changes.length - 1; i >= 0; i--) {
            int old = lines.stream().map(ProverTest::name).toList().indexOf(name(changes[i]));
            if (old >= 0) {
                lines.remove(old);
                place = old;
            }
            lines.add(place, changes[i]);
        }
        return "EXTENDS Integers, Sequences, FiniteSets, TLC, Randomization CONSTANTS Node, Limit VARIABLES vote, count\n"
                + String.join("\n", lines);
    }

    private static String name(String line) {
        return line.replaceFirst(" == .*", "");
    }

    private Path write(String... changes) {
        return modules.write("TinyProof", text(changes));
    }

    private Model model(String... changes) {
        return modules.model("proof", write(changes), CONSTANTS);
    }

    private Result prove(String... changes) {
        return prove(model(changes));
    }

    private Result prove(Model model) {
        return new Prover(modules.catalog(model), 0).prove(model, any -> {});
    }

    private String rejection(Model model) {
        return assertThrows(BadInputException.class, () -> prove(model)).getMessage();
    }

    private void assertProved(String... changes) {
        Result result = prove(changes);
        assertEquals(Status.OK, result.status(), result.problems().toString());
    }

    private void assertRejected(String reason, String... changes) {
        String message = rejection(model(changes));
        assertTrue(message.contains(reason), message);
    }

    private void assertUndecided(String... changes) {
        assertEnds(Status.UNDECIDED, "neither shown nor refuted that the invariant implies Claim", prove(changes));
    }

    private static void assertEnds(Status status, String problem, Result result) {
        String problems = String.join("\n", result.problems());
        assertEquals(status, result.status(), problems);
        assertTrue(problems.contains(problem), problems);
    }
}
