package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.trace.Itf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Specs that were written for a newer TLC or for the CommunityModules. */
class NewerTlcTest {
    private static final String COUNTER = """
            VARIABLE n
            Init == n = 0
            Up == n < 3 /\\ n' = n + 1
            Next == Up \\/ UNCHANGED n
            """;

    private static final String STEPS = "INIT Init NEXT Next\n";

    @TempDir
    private Path folder;

    @Test
    void anAliasShowsTheTraceAndTheSavedTraceKeepsTheVariables() throws IOException {
        Run run = check("TLC", """
                Small == n < 2
                Shown == [level |-> TLCGet("level"), step |-> n' - n]""", "ALIAS Shown INVARIANT Small");
        run.assertEnds(1, "1  [level |-> 2, step |-> 1]");
        Path saved = folder.resolve("output/counters-Counter.itf.json");
        assertEquals(Set.of("n"), Itf.read(saved).states().get(0).values().keySet());
        check("TLC", "Small == n < 2", "ALIAS Shown INVARIANT Small").assertEnds(1, "Shown is not shown");
    }

    @Test
    void aKeywordThatNeedsANewerTlcIsRefused() throws IOException {
        check("TLC", "", "_POSSIBLE Up").assertEnds(2, "Counter.cfg:2:1: Quorate does not know _POSSIBLE");
    }

    /** A body that TLC cannot evaluate counts as published. Each fact is an invariant of its own. */
    @Test
    void theEngineUsesOurCodeForPublishedOperators() throws IOException {
        placeholders(
                "SequencesExt",
                "Contains(s,e) SetToSeq(s) SetToSeqs(s) FoldLeft(F(_,_),b,s) FoldRight(F(_,_),s,b)"
                        + " SelectInSubSeq(s,i,j,T(_)) SelectLastInSubSeq(s,i,j,T(_)) SelectInSeq(s,T(_)) SelectLastInSeq(s,T(_))");
        placeholders("FiniteSetsExt", "kSubset(k,s) FoldSet(F(_,_),b,s)");
        placeholders("Functions", "IsInjective(f) FoldFunction(F(_,_),b,f) FoldFunctionOnSet(F(_,_),b,f,s)");
        placeholders("BagsExt", "FoldBag(F(_,_),b,s)");
        placeholders("Graphs", "IsStronglyConnected(g) SimplePath(g) AreConnectedIn(a,b,g)");
        placeholders("UndirectedGraphs", "ConnectedComponents(g)");
        placeholders("VectorClocks", "CausalOrder(s,C(_),N(_),D(_))");
        Run run = facts(
                "TLC, Sequences, SequencesExt, FiniteSetsExt, Functions, BagsExt, Graphs, UndirectedGraphs, VectorClocks",
                """
                SetToSeq({9, n, 9}) = <<n, 9>>
                Contains(<<n, "a">>, n) /\\ Contains(<<1, 9>>, n) = (n = 1)
                IsInjective(<<n, 9, 2>>) = (n # 2) /\\ SelectSeq(<<<<n, n>>, <<>>>>, IsInjective) = <<<<>>>>
                IsStronglyConnected([node |-> 0..1, edge |-> {<<0, 1>>, <<n, 0>>}]) = (n = 1)
                SetToSeqs({n, 9}) = {<<n, 9>>, <<9, n>>} /\\ SetToSeqs({}) = {<<>>}
                kSubset(2, {n, 8, 9}) = {{n, 8}, {n, 9}, {8, 9}} /\\ kSubset(0, {n}) = {{}} /\\ kSubset(2, {n}) = {}
                FoldLeft(Append, <<>>, <<9, n>>) = <<9, n>>
                FoldRight(LAMBDA x, s : Append(s, x), <<9, n>>, <<>>) = <<n, 9>>
                FoldSet(LAMBDA x, s : Append(s, x), <<>>, {9} \\cup {n, 9}) = <<n, 9>>
                FoldFunction(LAMBDA x, s : Append(s, x), <<>>, <<9, n>>) = <<9, n>>
                FoldFunctionOnSet(+, 0, [i \\in Nat |-> i * n], {2, 3}) = 5 * n
                FoldBag(Append, <<>>, n :> 2 @@ 9 :> 1) = <<n, n, 9>>
                SelectInSubSeq(<<n, 9, n, n, n>>, 2, 4, LAMBDA x : x = n) = 3
                SelectLastInSubSeq(<<n, 9, n, n, n>>, 2, 4, LAMBDA x : x = n) = 4
                SelectInSubSeq(<<n>>, 1, 1, LAMBDA x : x = 9) = 0
                SelectInSeq(<<9, n, "a">>, LAMBDA x : x = n) = 2 /\\ SelectLastInSeq(<<"a", n, 9>>, LAMBDA x : x = n) = 2
                SimplePath([node |-> {n, 9}, edge |-> {<<n, 9>>, <<9, 9>>}]) = {<<n>>, <<9>>, <<n, 9>>}
                AreConnectedIn(0, 2, [node |-> 0..3, edge |-> {<<i, i + 1>> : i \\in 0..n}]) = (n > 0)
                ConnectedComponents([node |-> {n, 7, 8, 9}, edge |-> {{9, n}, {9, 8}}]) = {{7}, {n, 8, 9}}
                CausalOrder(<<<<n, 1>>, <<n, 0>>>>, LAMBDA c : c, LAMBDA c : 2, LAMBDA c : DOMAIN c)[1] = <<n, 0>>""");
        run.assertEnds(0, "4 states");
        assertFalse(run.text().contains("checked by TLC"), run.text());
    }

    @Test
    void operatorsOnNumbersDoNotOverflowOnTheWay() throws IOException {
        placeholders("Bitwise", "And(x,y,i,m) Or(x,y,i,m) Xor(x,y,i,m) shiftR(x,i)");
        placeholders("Combinatorics", "choose(m,k)");
        placeholders("DyadicRationals", "Reduce(p)");
        Run run = facts("Integers, Bitwise, Combinatorics, DyadicRationals", """
                And(n, 1, 0, 0) = n % 2 /\\ Or(n, 3, 0, 0) = 3 /\\ Xor(2^30 + n, 2^30, 0, 0) = n
                shiftR(15, n) = 2^(4 - n) - 1
                choose(33, 16) = 1166803110 /\\ choose(n, 2) = <<0, 0, 1, 3>>[n + 1]
                Reduce([num |-> n, den |-> 4]) = [num |-> <<0, 1, 1, 3>>[n + 1], den |-> <<1, 4, 2, 4>>[n + 1]]""");
        run.assertEnds(0, "4 states");
        assertFalse(run.text().contains("checked by TLC"), run.text());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"shiftR(n - 4, 1)", "shiftR(5, 32 + n)", "Or(n, -1, 0, 0)"})
    void bitsWithTwoMeaningsAreRefused(String number) throws IOException {
        placeholders("Bitwise", "Or(x,y,i,m) shiftR(x,i)");
        facts("Integers, Bitwise", number + " # 7").assertEnds(2, "--tla2tools");
    }

    @Tag("long")
    @Test
    void overridesThatAPropertyNamesAreNotIgnored() throws IOException {
        check("TLC", "", "", "-Dtlc2.overrides.TLCOverrides=Mine").assertEnds(2, "--tla2tools");
    }

    /** Once, a fold had the order of the Java code although TLC, without that code, takes the opposite one. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            FiniteSetsExt ; FoldSet(F(_,_),b,s)   ; FoldSet(LAMBDA x, last : x, 0, {n, 9}) = 9
            Graphs        ; AreConnectedIn(a,b,g) ; AreConnectedIn(n, n, [node |-> {n}, edge |-> {}])
            Bitwise       ; shiftR(x,i)           ; shiftR(n, 0) = n
            """)
    void copiedModulesWithoutTheirJavaCodeMeanWhatTheyDefine(String name, String operator, String fact)
            throws IOException {
        placeholders(name, operator);
        facts(name, fact).assertEnds(0, "4 states");
        // An older release has code only for other operators.
        Files.writeString(
                specs().resolve(ModuleFiles.COMMUNITY_SOURCE), ModuleFiles.communitySource(List.of("IOUtils!atoi")));
        facts(name, fact).assertEnds(1, "CHOOSE without");
    }

    @Tag("long")
    @Test
    void aSampleThatTlcTakesForAStateFunctionIsDrawnOnce() throws IOException {
        module("Ranges", "EXTENDS Naturals\nUpTo(n) == 1..n");
        check("TLC, Ranges", "Drawn == RandomElement(UpTo(999)) Same == Drawn + n = Drawn + n", "INVARIANT Same")
                .assertEnds(0, "tested");
    }

    @Tag("long")
    @Test
    void theParametersOfAnOverriddenOperatorDoNotCountAsVariables() throws IOException {
        placeholders("SequencesExt", "Suffixes(n)");
        module("SequencesExt", "EXTENDS Naturals\nSuffixes(n) == 1..n");
        check(
                        "TLC, SequencesExt",
                        "Drawn == RandomElement(Suffixes(999)) Same == Drawn + n = Drawn + n",
                        "INVARIANT Same")
                .assertEnds(0, "tested");
    }

    @Test
    void aCachedGuardIsEvaluatedAsAWhole() throws IOException {
        check(
                        "TLCExt",
                        "Guarded == TLCCache(n = 0 \\/ 4 % n < 4, n) /\\ Up",
                        "CONSTANT Next <- Guarded CHECK_DEADLOCK FALSE")
                .assertEnds(0, "4 states");
    }

    @Test
    void aModuleOfTheUsersOwnKeepsItsMeaning() throws IOException {
        module("Json", "ToJson(value) == value\nJsonSerialize(file, value) == FALSE");
        module("SequencesExt", "SetToSeq(set) == set");
        module("TransitiveClosure", "Warshall(relation) == relation");
        Run run = facts("Json, SequencesExt, TransitiveClosure", """
                ToJson(n) = n /\\ ~JsonSerialize("n.json", n)
                SetToSeq({n}) = {n}
                Warshall(n) = n""");
        run.assertEnds(0, "4 states");
        assertFalse(run.text().contains("checked by TLC"), run.text());
    }

    @Tag("long")
    @Test
    void aFalsePostconditionIsAViolation() throws IOException {
        check("TLC, TLCExt", """
                Count == TLCGetAndSet(1, +, 1, 0) >= 0
                Deep == TLCGet("stats").diameter = 4 /\\ TLCGet("config").mode = "bfs"
                Counted == TLCGetOrDefault(1, 0) = 4
                Unseen == TLCGetOrDefault(1, 0) = 0""", "POSTCONDITIONS Deep Counted Unseen INVARIANT Count")
                .assertEnds(1, "violates Unseen");
    }

    @Tag("long")
    @Test
    void aPlaceholderIsNeverEvaluated() throws IOException {
        module("Statistics", "ChiSquare(a, b, c) == TRUE");
        check(
                        "Statistics",
                        "CONSTANT Test(_, _, _)\nFair == Test(n, n, n)",
                        "CONSTANT Test <- ChiSquare INVARIANT Fair")
                .assertEnds(2, "cannot evaluate the operator Statistics!ChiSquare");
    }

    @Tag("full")
    @Test
    void whatTlaCannotExpressIsNoString() throws IOException {
        Files.writeString(specs().resolve("in.json"), "[null, 3000000000, 3000000000.0]");
        facts("Json", "LET j == JsonDeserialize(\"in.json\") IN n >= 0 /\\ j[1] \\notin STRING /\\ j[2] = j[3]")
                .assertEnds(0, "4 states");
    }

    @Tag("long")
    @Test
    void aConstantDoesNotKeepWhatAnEarlierRunHasWritten() throws IOException {
        Files.writeString(specs().resolve("w.json"), "[1]");
        check(
                        "Json",
                        "ASSUME JsonSerialize(\"w.json\", <<2>>)\nRead == JsonDeserialize(\"w.json\")\nNew == Read = <<2>>",
                        "INVARIANT New")
                .assertEnds(0, "4 states");
    }

    @Tag("full")
    @Test
    void jsonIsReadAndWrittenBesideTheSpec() throws IOException {
        Files.writeString(specs().resolve("in.ndjson"), "{\"a\": [1, true]}\n\n\"b\"\n");
        facts("TLC, TLCExt, Json", """
                ndJsonDeserialize("in.ndjson") = <<[a |-> <<1, TRUE>>], "b">>
                ToJson(2 :> {"x"} @@ 0 :> <<>>) = "{\\"0\\":[],\\"2\\":[\\"x\\"]}"
                JsonSerialize("out.json", Trace) /\\ JsonDeserialize("out.json") = Trace""").assertEnds(0, "4 states");
        assertEquals("[{\"n\":0},{\"n\":1},{\"n\":2},{\"n\":3}]", Files.readString(specs().resolve("out.json")));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Two == Up \\cdot Up                | CONSTANT Next <- Two                      | 1 | violates deadlock
            Two == Up \\cdot Up Even == n # 1  | CONSTANT Next <- Two INVARIANT Even CHECK_DEADLOCK FALSE | 0 | 2 states
            Two == (Up \\cdot Up) /\\ n' = 1   | CONSTANT Next <- Two                      | 1 | violates deadlock
            Stop == TLCSet("exit", n = 1)      | INVARIANT Stop                            | 3 | ended the search early
            Stop == TLCSet("exit", n = 1) Yes == TRUE | INVARIANT Stop POSTCONDITION Yes   | 0 | tested
            Never == FALSE                     | POSTCONDITION Never                       | 1 | violates Never
            Always == TRUE                     | POSTCONDITION Always                      | 0 | 4 states
            Always == TRUE                     | POSTCONDITION Always INVARAINT Always     | 2 | INVARAINT
            Broken == TLCGet("stats").none     | POSTCONDITION Broken                      | 1 | Counter.tla:7:11
            Named == TLCGet("action").name # 0 | INVARIANT Named                           | 2 | --tla2tools
            """)
    void theSearchEndsAsItShould(String definitions, String configuration, int status, String text) throws IOException {
        check("TLC", definitions, configuration).assertEnds(status, text);
    }

    @Tag("full")
    @Test
    void theLevelIsThatOfTheStateInWhichAFormulaIsEvaluated() throws IOException {
        check("TLC", """
                Level == TLCGet("level")
                Start == n = 0 /\\ Level = 0
                Step == Up /\\ Level = n + 1 /\\ Level' = n + 2
                Counts == Level = n + 1
                Near == Level < 3""", "CONSTANTS Init <- Start Next <- Step INVARIANT Counts CONSTRAINT Near")
                .assertEnds(0, "2 states");
    }

    @Tag("full")
    @Test
    void aPostconditionSeesAllWritesToARegister() throws IOException {
        check(
                        "TLC",
                        "ASSUME TLCSet(1, 0)\nNone == TLCGet(1) = 0  Note == TLCSet(1, n)",
                        "INVARIANT Note POSTCONDITION None",
                        "--workers=2")
                .assertEnds(1, "violates None");
    }

    private Run facts(String modules, String facts) throws IOException {
        StringBuilder definitions = new StringBuilder();
        StringBuilder names = new StringBuilder("INVARIANTS");
        int line = 0;
        for (String fact : facts.lines().toList()) {
            line++;
            definitions.append("Line%d == %s\n".formatted(line, fact));
            names.append(" Line").append(line);
        }
        return check(modules, definitions.toString(), names.toString());
    }

    private Run check(String modules, String definitions, String configuration) throws IOException {
        return check(modules, definitions, configuration, "--workers=1");
    }

    private Run check(String modules, String definitions, String configuration, String option) throws IOException {
        module("Counter", "EXTENDS Naturals, " + modules + "\n" + COUNTER + definitions);
        Files.writeString(specs().resolve("Counter.cfg"), STEPS + configuration + "\n");
        return Run.of("check", specs().toString(), option, "--output=" + folder.resolve("output"));
    }

    private void placeholders(String name, String operators) throws IOException {
        Path source = specs().resolve(ModuleFiles.COMMUNITY_SOURCE);
        Files.createDirectories(source.getParent());
        List<String> names = Stream.of(operators.split(" ", -1))
                .map(head -> name + "!" + head.replaceFirst("[(].*", ""))
                .toList();
        Files.writeString(
                source, ModuleFiles.communitySource(names), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        module(name, (operators + " ").replace(" ", " == CHOOSE value : TRUE\n"));
    }

    private void module(String name, String text) throws IOException {
        Files.writeString(specs().resolve(name + ".tla"), "---- MODULE %s ----\n%s\n====\n".formatted(name, text));
    }

    private Path specs() throws IOException {
        return Files.createDirectories(folder.resolve("counters"));
    }
}
