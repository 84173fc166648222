package dev.quorate.prover;

import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The invariant here is true, so the result depends only on whether the ASSUMEs are shown to hold. */
@NeedsSolver
@Tag("long")
class WitnessTest {
    private static final String INCOMPLETE = "the model's constants are not shown to satisfy ASSUME";

    private final Modules modules;

    WitnessTest(@TempDir Path folder) {
        modules = new Modules(folder);
    }

    @Test
    void assumptionsThatContradictEachOtherBeyondTheSampleProveNothing() throws IOException {
        Path module = modules.write("Ranks", """
                EXTENDS Integers  CONSTANT Rank(_)  VARIABLES term, rank
                ASSUME \\A n \\in Nat : Rank(n) \\in 0..50
                ASSUME \\A n \\in Nat : Rank(n + 1) = Rank(n) + 1
                Same(n) == n  Few == 0..3
                Init == term = 0 /\\ rank = Rank(0)  Next == term' = term + 1 /\\ rank' = rank + 1
                Inv == term \\in Int /\\ term >= 0 /\\ rank \\in Int /\\ rank = Rank(term) /\\ rank <= 50""");
        prove(module, "Rank <- Same  Nat <- Few")
                .assertEnds(
                        3, "Ranks.tla:2:8: " + INCOMPLETE + " \\A n \\in Nat : Rank(n) \\in 0..50", "To complete it");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AXIOM \\A n \\in Nat : F(n) \\in 0..50                            | F <- Same Nat <- Few
        ASSUMPTION Top == \\A n \\in Nat : F(n) \\in 0..50                | F <- Same Nat <- Few
        ASSUME \\A n \\in Nat : F(n) \\in 0..50                           | F <- Same
        ASSUME \\A n \\in Int : F(n) \\in Nat                             | F <- Same Int <- Few
        ASSUME \\A n \\in Many : F(n) \\in 0..50                          | F <- Same Many <- Few
        ASSUME \\A n \\in Nat : F(n) \\in 0..50                           | F <- Same Nat <- [Naturals] Few
        ASSUME \\A n \\in Nat : F(n) \\in 0..50                           | F <- Sum Nat <- Few
        ASSUME \\A n \\in Nat : Sum(n) < 50                               | F <- Same Nat <- Few
        ASSUME \\A n \\in I!Numbers : Sum(n) < 50                         | F <- Same Numbers <- Few
        ASSUME I!Low                                                      | F <- Same Nat <- Few
        ASSUME RandomElement(1..9) > 0                                    | F <- Same
        None == CHOOSE v : v \\notin Node                                 | F <- Same None = None Node = {None}
        """)
    void aSampleOrABoundIsNoWitness(String assumption, String model) throws IOException {
        prove(assumption, model).assertEnds(3, INCOMPLETE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ASSUME N \\in Nat                                                 | F <- Same
        ASSUME N \\in Nat /\\ IsFiniteSet(Node) /\\ Node # {}             | F <- Same Nat <- Few
        ASSUME \\A n \\in Nat : F(n) \\in Nat /\\ F(n + N) > F(n)         | F <- Same Nat <- Few
        ASSUME \\A n \\in Nat : F(n) \\in Nat                             | F <- Same
        ASSUME N \\in Nat /\\ \\A n \\in Nat : F(n) \\in 0..N               | F <- Ring Nat <- Few
        ASSUME \\A n \\in Nat : F(n) \\in Int /\\ F(n) % 2 = 0            | F <- Even Nat <- Few
        ASSUME \\A n \\in 0..40 : F(n) \\in 0..820                        | F <- Sum Nat <- Few
        ASSUME \\A n \\in Nat : F(n) \\in Node                            | F <- Pick Nat <- Few
        ASSUME Table \\in Nat                                              | F <- Same Table <- N
        ASSUME Table \\in [Nat -> Nat]                                    | F <- Same Nat <- Few Table <- Short
        ASSUME \\A n \\in Nat, p \\in Node : Table[p].at[2] + n > 1       | F <- Same Nat <- Few Table <- Rows
        """)
    void assumptionsThatTheModelSatisfiesForAllValuesAreProvedFrom(String assumption, String model) throws IOException {
        prove(assumption, model).assertEnds(0, "proved Inv");
    }

    @Test
    void anAssumptionOfAnExtendedModuleCountsAndOneOfAnInstanceIsNotUsed() throws IOException {
        modules.write("Part", "EXTENDS Naturals  CONSTANT F(_)  ASSUME \\A n \\in Nat : F(n) \\in 0..50");
        String rest = "VARIABLE x  Same(n) == n  Init == x = F(51)  Next == x' = x  Inv == x \\in 0..50";
        prove(modules.write("Ranks", "EXTENDS Part  " + rest), "F <- Same").assertEnds(3, "Part.tla:1:");
        String instance = "EXTENDS Naturals  CONSTANT F(_)  INSTANCE Part  ASSUME \\A n \\in Nat : F(n) \\in Nat  ";
        prove(modules.write("Ranks", instance + rest), "F <- Same").assertEnds(1, "Init implies Inv");
    }

    private Run prove(String assumption, String model) throws IOException {
        modules.write("Part", "EXTENDS Naturals  Numbers == Nat  Low == \\A n \\in Nat : n * n < 50");
        Path module = modules.write("Ranks", """
                EXTENDS Integers, FiniteSets, TLC, Part  CONSTANTS F(_), N, Node, Table  VARIABLE x
                I == INSTANCE Part  Few == 0..3  Many == 0..99  Yes == TRUE
                Same(n) == n  Ring(n) == n %% N  Even(n) == CHOOSE m \\in n..n + 1 : m %% 2 = 0
                RECURSIVE Sum(_)  Sum(n) == IF n = 0 THEN 0 ELSE n + Sum(n - 1)
                Pick(n) == CHOOSE p \\in Node : TRUE
                Short == [n \\in 0..3 |-> n]  Rows == [p \\in Node |-> [at |-> <<1, 2>>]]
                Init == x = 0  Next == x' = 1 - x  Inv == x \\in 0..1
                %s""".formatted(assumption));
        String node = model.contains("Node") ? "" : " Node = {a, b}";
        String table = model.contains("Table") ? "" : " Table = 0";
        return prove(module, "N = 2 " + model + node + table);
    }

    private static Run prove(Path module, String constants) throws IOException {
        Files.writeString(
                module.resolveSibling("Ranks.cfg"), "INIT Init NEXT Next INVARIANT Inv CONSTANTS " + constants);
        return Run.of("prove", module.toString());
    }
}
