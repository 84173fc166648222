package dev.quorate.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole proofs. Each test changes a few lines of one tiny spec, mostly to get a wrong "proved". */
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
                "[ASSUME IsFiniteSet(Node) /\\ Limit \\in Nat, any two majorities of Node share an element]",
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

    @Test
    void aTrueClaimThatNeedsCountingIsUndecided() {
        assertUndecided("Claim == (\\E n \\in Node : TRUE) /\\ (\\A n \\in Node : vote[n] = 1) => Chosen(1)");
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

    /** TLC does not check axioms. */
    @Test
    void aContradictoryAxiomProvesNothing() {
        assertEnds(Status.UNDECIDED, "vacuous", prove("AXIOM Limit < Limit", "Claim == FALSE"));
    }

    @Test
    void aValueOutsideTheDomainProvesNothing() {
        assertEnds(Status.FAILED, "implies Claim", prove("Claim == [i \\in 1..2 |-> 0][count] = 0"));
        assertEnds(Status.FAILED, "fixes the value of Counted", prove("Counted == <<0>>[count + 1] = 0"));
        assertEnds(Status.FAILED, "fixes the value of Vote", prove("Once(n) == <<0>>[count + 1] = 0"));
        assertEnds(Status.FAILED, "implies Claim", prove("Claim == [a |-> 1].b = 2"));
    }

    @Test
    void aChoiceIsKnownOnlyToSatisfyItsCondition() {
        assertEquals(
                Status.OK, prove("Claim == (CHOOSE i \\in 1..3 : i > 1) >= 2").status());
        assertUndecided("Claim == (CHOOSE i \\in 1..3 : i > 1) = 2");
        assertEnds(Status.FAILED, "implies Claim", prove("Claim == (CHOOSE i \\in 1..Limit : i > 5) > 5"));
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
    void aSpecThatAllowsMoreThanInitAndNextIsRejected() {
        assertRejected("Spec must have", "Spec == Init /\\ [][Next \\/ count' = -1]_<<vote, count>>");
        assertRejected("Spec must have", "Spec == Init /\\ [][Next]_vote");
        assertRejected("Spec must have", "Spec == TypeOK /\\ [][Next]_<<vote, count>>");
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
        assertRejected("must be the name of a definition", "Safety == LET Wrong == TRUE IN Wrong", "Wrong == FALSE");
    }

    @ParameterizedTest
    @CsvSource({"Init", "Next", "Inductive", "Safety"})
    void aMissingDefinitionIsNamed(String name) {
        modules.write("TinyProof", text().replace("\n" + name + " ==", "\nOld =="));
        Model model =
                modules.model("proof", modules.write("MCTiny", "EXTENDS TinyProof " + name + " == Old"), CONSTANTS);
        assertEquals("TinyProof.tla: the module must define " + name, rejection(model));
    }

    /** The sign § marks the place. */
    @Tag("long")
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            Claim == §count * count >= 0;                                  can neither multiply nor count
            Claim == §Cardinality(Node) >= 0;                              can neither multiply nor count
            Claim == §count % 2 < 2;                                       does not know %
            Claim == §\\A x : x = x;                                       does not know UnboundedForall
            Claim == §\\A <<a, b>> \\in {<<1, 2>>} : a < b;                a tuple of bound names
            Claim == §[a, b \\in Node |-> 1] = <<>>;                       a function of several arguments
            Claim == §LET RECURSIVE F(_) F(i) == F(i) IN F(1);             the recursive operator F
            Claim == LET §f[i \\in Nat] == f[i] IN f[1];                   a recursive function
            Claim == §SelectSeq(<<1>>, LAMBDA i : TRUE) = <<>>;            does not know SelectSeq
            Claim == §ENABLED Next;                                        does not know ENABLED
            Claim == §[](count >= 0);                                      does not know []
            Claim == §count' = count;                                      knows a prime only
            Claim == §count # "none";                                      needs a number here, but this is a string
            Claim == §1 \\notin Node;                                      needs an element of a constant here
            Claim == §Len(vote) >= 0;                                      needs a sequence here
            Claim == §IsFiniteSet(1..count);                               IsFiniteSet only as an ASSUME
            Claim == §2 * Cardinality({}) > Cardinality(Nat);              only majorities of a constant
            Claim == §\\A f \\in [Node -> Nat] : f = f;                    cannot go through a set of functions
            Claim == \\A i \\in Nat : i = §CHOOSE j \\in Nat : j = i;      CHOOSE that depends on a quantified name
            Claim == (§IF count = 0 THEN [a |-> 1] ELSE [b |-> 1]) # <<>>; the same fields
            Safety == Claim /\\ §count >= 0;                               must be the name of a definition
            Inductive == §Counted /\\ TypeOK;                              must give the type of count
            TypeOK == count \\in Int /\\ vote \\in [1..§count -> Nat];     depends on the variable count
            Init == count = 0 /\\ vote = [n \\in Node |-> §count];         depends on the variable count
            Next == §count' = 1;                                           Next gives vote no value
            Next == UNCHANGED vote /\\ §count' > count;                    needs x' = e or x' \\in S
            Next == UNCHANGED <<vote, count>> /\\ §count' = 1;             only one value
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
        assertRejected("the type of On", "On(n) == TRUE", "Hidden == {\"On\"}", "ASSUME \\A n \\in Node : On(n)");
        assertRejected("depends on i", "F(i) == i", "Hidden == {\"F\"}", "ASSUME \\A i \\in 1..2 : F(i) \\in {i}");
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
        return "EXTENDS Integers, Sequences, FiniteSets CONSTANTS Node, Limit VARIABLES vote, count\n"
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
