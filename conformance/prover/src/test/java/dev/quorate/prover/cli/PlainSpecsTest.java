package dev.quorate.prover.cli;

import dev.quorate.prover.Modules;
import dev.quorate.prover.NeedsSolver;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A spec that knows nothing of this prover, and uses the names of proof modules for other things. */
@NeedsSolver
@Tag("long")
class PlainSpecsTest {
    private final Path module;

    PlainSpecsTest(@TempDir Path folder) {
        module = new Modules(folder).write("Clock", """
        EXTENDS Naturals VARIABLE x
        Init == x = 0  Next == x' = (x + 2) % 12  Skip == x' = (x + 1) % 12
        Even == x % 2 = 0  Inv == Even /\\ x \\in 0..11  Early == x < 11
        Real == Init /\\ [][Next \\/ Skip]_x /\\ WF_x(Next)
        Safety == FALSE  Lemmas == FALSE  Hidden == 1  Spec == FALSE  xBy == x > 3  EvenBy == {}""");
    }

    private Run prove(String... options) {
        return Run.of(Stream.concat(Stream.of("prove", module.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void theNamesComeFromOptions() {
        prove("--invariant", "Inv", "--implies", "Early").assertEnds(0, "proved Inv, Early");
        prove("--invariant", "Inv", "--next", "Skip").assertEnds(1, "keeps Even");
    }

    @Test
    void theNamesComeFromTheConfiguration() throws IOException {
        Files.writeString(module.resolveSibling("Clock.cfg"), "SPECIFICATION Real INVARIANT Inv");
        Run.of("prove", module.getParent().toString()).assertEnds(1, "Skip keeps Even");
        prove("--init", "Init", "--next", "Next").assertEnds(0, "ignores the model's SPECIFICATION Real");
        Files.writeString(module.resolveSibling("Other.tla"), "");
        Files.writeString(module.resolveSibling("skip.cfg"), "INIT Init NEXT Skip");
        prove().assertEnds(2, "skip.cfg: its module is unclear");
    }

    @Test
    void majoritiesOfAVariableSetMeetButNotThoseOfTwo() throws IOException {
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Naturals, FiniteSets  CONSTANT Node  ASSUME IsFiniteSet(Node)  VARIABLE config
        Quorums(S) == {Q \\in SUBSET S : 2 * Cardinality(Q) > Cardinality(S)}
        Init == \\E S \\in SUBSET Node : config = [n \\in Node |-> S]
        Next == \\E n, p \\in Node : config' = [config EXCEPT ![n] = config[p]]
        Jump == \\E n \\in Node, S \\in SUBSET Node : config' = [config EXCEPT ![n] = S]
        Meet == \\A n, p \\in Node : \\A Q \\in Quorums(config[n]), R \\in Quorums(config[p]) : Q \\cap R # {}
        Inv == config \\in [Node -> SUBSET Node] /\\ Meet
        ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"), "CONSTANT Node = {a, b} INIT Init NEXT Next INVARIANT Inv");
        prove().assertEnds(0, "any two majorities of a finite set");
        prove("--init", "Init", "--next", "Jump").assertEnds(1, "keeps Meet");
    }

    @Test
    void aValueThatIsChosenOutsideASetIsNoElementOfIt() throws IOException {
        Files.writeString(module, """
                ---- MODULE Clock ----
                CONSTANT Value  VARIABLE x
                None == CHOOSE v : v \\notin Value
                Init == x \\in Value  Next == x' \\in Value  Clear == x' = None
                Inv == x \\in Value \\cup {None} /\\ x # None
                ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"),
                "CONSTANT Value = {a, b} None = None INIT Init NEXT Next INVARIANT Inv");
        prove().assertEnds(0, "None \\notin Value");
        prove("--init", "Init", "--next", "Clear").assertEnds(1, "Clear keeps Inv", "x = None");
    }

    @Test
    void aDefinitionWithVariablesCannotBeReplacedInsideAModule() throws IOException {
        Files.writeString(module.resolveSibling("Part.tla"), "---- MODULE Part ----\nVARIABLE x  Val == x\n====");
        Files.writeString(module, """
                ---- MODULE Clock ----
                EXTENDS Part
                Init == x = 0  Next == x' = Val  One == 1  Inv == x = 0
                ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"), "CONSTANT Val <- [Part] One INIT Init NEXT Next INVARIANT Inv");
        prove().assertEnds(2, "cannot replace a definition with variables inside a module");
    }

    @Test
    void skippedConfigurationsAreNamed() throws IOException {
        Files.writeString(module.resolveSibling("Clock.cfg"), "INIT Init NEXT Next INVARIANT Inv");
        Files.writeString(module.resolveSibling("Watch.tla"), "---- MODULE Watch ----\nEXTENDS Clock\n====");
        Files.writeString(module.resolveSibling("Watch.cfg"), "INIT Init NEXT Skip INVARIANT Inv");
        prove().assertEnds(0, "Watch.cfg is skipped: name it");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        x = 0           | x' = I!Use          | Val <- Other | 2 | inside an INSTANCE
        x = 0           | x' = Coin(1)        | Coin <- Toss | 2 | RandomElement
        x = 0 /\\ IsLast | x' = 1 - x          | Nat <- Few   | 3 | No state allows
        x = 0           | /\\ Flip \\/ Stuck  | Nat <- Few   | 3 | No state allows Stuck
        """)
    void whatTheModelChangesGivesNoEmptyOrWrongProof(
            String init, String next, String change, int status, String message) throws IOException {
        Files.writeString(
                module.resolveSibling("Part.tla"),
                "---- MODULE Part ----\nCONSTANT K  VARIABLE x  Val == x  Use == Val\n====");
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Naturals, TLC, Part  ASSUME K \\in 1..2  I == INSTANCE Part WITH K <- 1
        Top == K  Other == IF x = 0 THEN Top ELSE 0  Coin(i) == i  Toss(i) == RandomElement(0..9)
        Few == 0..1  IsLast == \\A n \\in Nat : n <= x + 1  Flip == x' = 1 - x  Stuck == x = 7 /\\ x' = 0
        Init == %s  Next == %s
        Spec == Init /\\ [][Next]_x  Inv == x \\in 0..1
        ====""".formatted(init, next));
        Files.writeString(
                module.resolveSibling("Clock.cfg"), "SPECIFICATION Spec INVARIANT Inv CONSTANT K = 2 " + change);
        prove().assertEnds(status, message);
    }

    @Test
    void aStepThatAnArgumentOfTheSpecForbidsIsNotConfirmed() throws IOException {
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Naturals  VARIABLE x  Inv == x \\in 0..1
        Init == x = 0  Next == x' = x + 1
        Under(Env) == Init /\\ [][Next]_x /\\ Env  Spec == Under([][x' <= 1]_x)
        ====""");
        Files.writeString(module.resolveSibling("Clock.cfg"), "INVARIANT Inv");
        prove().assertEnds(3, "does not confirm");
    }

    @Test
    void anAssumptionAboutStringsIsTestedWithoutTheModelsBound() throws IOException {
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Naturals, FiniteSets  VARIABLE x
        Node == {"a", "b", "c", "d", "e"}  Three == {"a", "b", "c"}
        ASSUME \\A Q, R \\in SUBSET Node : Cardinality(Q) = 2 /\\ Cardinality(R) = 2 => Q \\cap R # {}
        Init == x = 0  Next == x' = 1 - x  Inv == x \\in 0..1
        ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"), "INIT Init NEXT Next INVARIANT Inv CONSTANT Node <- Three");
        prove().assertEnds(3, "not shown to satisfy");
    }

    @Test
    void aPrintedAssumptionKeepsTheMeaningOfItsBullets() throws IOException {
        Files.writeString(
                module,
                Files.readString(module).replace("====", "\nASSUME /\\ 1 > 2 => 1 > 5\n       /\\ 1 > 0\n===="));
        prove("--invariant", "Inv").assertEnds(0, "(1 > 2 => 1 > 5) /\\ (1 > 0)");
    }

    @Test
    void aRefusedModelDoesNotHideTheOthers() throws IOException {
        Files.writeString(module.resolveSibling("ClockA.cfg"), "INIT Init NEXT Next");
        Files.writeString(module.resolveSibling("ClockB.cfg"), "INIT Init NEXT Next INVARIANT Inv");
        prove().assertEnds(2, "nothing to prove", "proved Inv");
    }

    @Test
    void withoutAConfigurationTheProofIsAboutSpec() throws IOException {
        Files.writeString(module, Files.readString(module).replace("Spec == FALSE", "Spec == Real"));
        prove("--invariant", "Inv").assertEnds(1, "Skip keeps Even");
        prove("--invariant", "Inv", "--init", "Init").assertEnds(0, "ignores Spec");
    }

    /** The translation of {@code K % N} is exact only for a small K, and the domain of F would seem to show that. */
    @Test
    void aTypeCannotShowItsOwnMeaning() throws IOException {
        Files.writeString(module, """
                ---- MODULE Clock ----
                EXTENDS Integers  CONSTANTS K, N, F  VARIABLE x
                ASSUME K \\in Nat /\\ N \\in Nat /\\ N > 0
                ASSUME DOMAIN F \\subseteq 0..(N - 1)  ASSUME F \\in [0..(K % N) -> Nat]
                Zeros == [i \\in 0..(K % N) |-> 0]  Init == x = K  Next == x' = 0  Inv == x \\in Nat /\\ x < 2 * N
                ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"),
                "CONSTANTS K = 1 N = 2 F <- Zeros INIT Init NEXT Next INVARIANT Inv");
        prove().assertEnds(3, "the ASSUME at");
    }

    /** Each of these is false for {@code K = 7}, where its type has no fixed meaning. */
    @ParameterizedTest
    @ValueSource(strings = {"""
        ASSUME K > 5 => \\E Q \\in Quorum : \\E a, b, c \\in Q : a # b /\\ b # c /\\ a # c
        ASSUME \\A Q \\in Quorum : Q \\subseteq IF K > 5 THEN Twice(Nat) ELSE BOOLEAN
        Init == x = K  Inv == x \\in 0..5""", """
        Init == IF K > 5 THEN x = [b |-> 0] ELSE x = [a |-> 0]
        Inv == /\\ K > 5 => "b" \\in DOMAIN x
               /\\ x \\in {[a |-> 0]} \\cup (IF K > 5 THEN {Twice([b |-> 0])} \\cap [b : {0}] ELSE {})"""})
    void norCanThatOfQuorumsOrOfAVariable(String text) throws IOException {
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Integers  CONSTANTS K, Quorum  VARIABLE x  ASSUME K \\in Nat
        Twice(e) == CASE TRUE -> e [] TRUE -> e  Next == UNCHANGED x  Small == K <= 5
        %s
        ====""".formatted(text));
        Files.writeString(module.resolveSibling("Clock.cfg"), "CONSTANTS K = 1 Quorum = {{TRUE}} INIT Init NEXT Next");
        prove("--invariant", "Inv", "--implies", "Small").assertEnds(3);
    }

    @Test
    void anInductionAssumesNoMoreThanItShows() throws IOException {
        Files.writeString(module, """
                ---- MODULE Clock ----
                EXTENDS Naturals, FiniteSets  CONSTANTS Node, Spare, s  VARIABLES config, groups
                ASSUME IsFiniteSet(Node) /\\ s \\in Spare
                Most(Q, C) == 2 * Cardinality(Q) > Cardinality(C)
                Init == config = Node /\\ groups = {}  Next == groups' = {{s}} /\\ UNCHANGED config
                Types == config \\subseteq Node /\\ groups \\subseteq SUBSET Spare
                Some == config # {} => Most(config, config)
                Small == \\A G \\in groups : Cardinality(G) <= 1 /\\ Most(G, G)
                Inv == Types /\\ Some /\\ Small  OnlyNodes == \\A G \\in groups : G \\subseteq Node
                ====""");
        Files.writeString(
                module.resolveSibling("Clock.cfg"), "CONSTANTS Node = {a} Spare = {a} s = a INIT Init NEXT Next");
        prove("--invariant", "Inv", "--implies", "OnlyNodes").assertEnds(3, "OnlyNodes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        IF Count > 5 THEN 0 ELSE 2 | TRUE                    | Ballot <- Few | 3
        2                          | Env                     | Env = TRUE    | 3
        2                          | [][x' <= Max]_x         | Max = 3       | 3
        2                          | \\A i \\in Few : WF_x(Next) | Max = 3   | 1
        """)
    void aStepThatOnlyTheModelAllowsIsNoCounterexample(String value, String more, String change, int status)
            throws IOException {
        Files.writeString(module, """
        ---- MODULE Clock ----
        EXTENDS Naturals, FiniteSets  VARIABLE x
        Ballot == 0..9  Few == 0..2  Count == CHOOSE n \\in 0..20 : n = Cardinality(Ballot)
        Max == 1  Env == [](x < 2)  Inv == x \\in 0..1
        Init == x = 0  Next == x' = %s  Real == Init /\\ [][Next]_x /\\ %s
        ====""".formatted(value, more));
        Files.writeString(module.resolveSibling("Clock.cfg"), "INIT Init NEXT Next INVARIANT Inv CONSTANT " + change);
        prove("--init", "Real", "--next", "Real").assertEnds(status, "Inv");
    }

    /** The module Naturals says {@code Nat == {}}. */
    @Test
    void aReplacementIsNotReadFromItsStandIn() throws IOException {
        Files.writeString(
                module,
                Files.readString(module)
                        .replace("Real ==", "Few == 0..x  Odd == x' = IF 99 \\in Few THEN 1 ELSE 0  Real =="));
        Files.writeString(module.resolveSibling("Clock.cfg"), "CONSTANT Few <- Nat INIT Init NEXT Odd INVARIANT Inv");
        prove().assertEnds(2, "Nat as a replacement");
    }

    @Test
    void badInputIsRefused() {
        prove().assertEnds(2, "there is nothing to prove");
        prove("--invariant", "Missing").assertEnds(2, "must define Missing");
        prove("--invariant", "Even").assertEnds(2, "must give the type of x");
        prove("--invariant", "Inv", "--implies", "Real").assertEnds(2, "of temporal formulas");
        Run.of("prove", "voting", "--invariant", "Inv").assertEnds(2, "are for a file");
    }
}
