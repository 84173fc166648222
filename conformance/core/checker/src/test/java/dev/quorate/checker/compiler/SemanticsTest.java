package dev.quorate.checker.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The compiler gives the recorded answers of TLC 1.8, with the interpreter and with bytecode. */
class SemanticsTest {
    private static final Path CASES = Repository.ROOT.resolve("conformance/core/checker/src/test/resources/compiler");
    private static final Map<String, String> ANSWERS = Map.of("true", "verified 1", "false", "Inv 1", "error", "error");
    private static final String ONE_STATE = """
            CONSTANT m
            VARIABLE x
            Init == x = 0
            Next == x' = x
            First(a, b) == a
            RECURSIVE Skip(_, _), Pass(_, _), Has(_, _), Sum2(_, _)
            Skip(n, b) == IF n = 0 THEN TRUE ELSE Skip(n - 1, b)
            Pass(n, b) == IF n = 0 THEN b ELSE Pass(n - 1, b)
            Has(n, S) == IF n = 0 THEN x \\in S ELSE Has(n - 1, S)
            Sum2(S, k) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \\in S : TRUE IN k * e + Sum2(S \\ {e}, k)
            Sum(S, F(_)) ==
              LET sum[T \\in SUBSET S] == IF T = {} THEN 0 ELSE LET e == CHOOSE e \\in T : TRUE IN F(e) + sum[T \\ {e}]
              IN sum[S]
            Inv ==\s""";

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> aFormulaHasItsValue() throws IOException {
        return Files.readAllLines(CASES.resolve("formulas.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("\\*? +", 2))
                .map(parts -> dynamicTest(
                        parts[1],
                        () -> assertAnswer(
                                ANSWERS.get(parts[0]),
                                "INIT Init NEXT Next INVARIANT Inv CONSTANT m = m",
                                ONE_STATE + parts[1])));
    }

    @TestFactory
    Stream<DynamicTest> aModelHasItsAnswer() throws IOException {
        return Stream.of(Files.readString(CASES.resolve("models.txt")).split("\\R\\R# "))
                .skip(1)
                .map(text -> text.split("\\R", 4))
                .map(lines -> dynamicTest(lines[0], () -> assertAnswer(lines[1].replace("*", ""), lines[2], lines[3])));
    }

    private void assertAnswer(String expected, String configuration, String text) {
        for (Options options : List.of(Options.DEFAULT, Options.DEFAULT.checkingAll())) {
            TlcResult result = Answers.check(folder, text, configuration, options);
            assertEquals(expected, Answers.of(result), result.message());
        }
    }

    @Test
    void whatOnlyTheBundledParserRejectsComesWithTheWayToWriteIt() {
        assertSays("(?s)M.tla:\\d+:\\d+: .*put the inner CASE in parentheses.*", """
                ASSUME CASE 1 < 2 ->
                         /\\ CASE TRUE -> TRUE
                              [] FALSE -> TRUE
                       [] 1 > 2 -> TRUE
                """);
        assertSays(".*write SUBSET \\(a..b\\).*", "ASSUME {1} \\in SUBSET 1..3");
        assertSays("(?s)M.tla.*Write parentheses.*", "ASSUME {} \\in SUBSET {1} \\X {2}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            INIT Init NEXT Next CONSTANT C = 1..3;        Define any other value in the spec
            INIT Init NEXT Next CONSTANT C <- {1, 2};     Define any other value in the spec
            INIT Init NEXT Next CONSTANT C = [a |-> 1];   Define any other value in the spec
            INIT Init NEXT Spec CONSTANT C = 1;           write SPECIFICATION
            SPECIFICATION Both CONSTANT C = 1;            combine their actions into one
            INIT Init NEXT Early CONSTANT C = 1;          x' is read before it has a value
            INIT Unknown NEXT Next CONSTANT C = 1;        x is read before it has a value
            """)
    void aCommonMistakeComesWithItsCause(String configuration, String cause) {
        String message =
                Answers.check(folder, """
                CONSTANT C
                VARIABLE x
                Init == x = 0
                Unknown == x > 0 /\\ x = 1
                Next == x' = C
                Early == x' > 0 /\\ x' = 1
                Spec == Init /\\ [][Next]_x
                Both == Spec /\\ [][x' > x]_x
                """, configuration, Options.DEFAULT).message();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void aSpecCanAskAboutItsSimulation() {
        ModelChecker search = Answers.checker(folder, """
                VARIABLE x
                Init == x = 0
                Next == x' = x + 1
                Asked == LET config == TLCGet("config") IN
                         <<config.mode, config.seed, config.traces, config.depth>> = <<"simulate", "5", 7, 3>>
                Done == TLCGet("stats").traces = 7
                """, "INIT Init NEXT Next INVARIANT Asked POSTCONDITION Done");
        TlcOptions walks = TlcOptions.DEFAULT.simulating(new TlcOptions.Simulation(5, 7, 3));
        TlcResult result = new ModelChecker(search.model(), List.of(), walks, Options.DEFAULT, _ -> {}).check();
        assertEquals("tested", Answers.of(result), result.message());
    }

    private void assertSays(String pattern, String text) {
        String message = Answers.check(folder, text, "", Options.DEFAULT).message();
        assertTrue(message.matches(pattern), message);
    }
}
