package dev.quorate.checker.compiler.front;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An override is either called or refused. The definitions are placeholders, with which each model would pass. */
@Tag("long")
class JavaOverridesTest {
    private static final String IMPORTS = "import tlc2.value.impl.*; import tlc2.overrides.*;\n";

    @TempDir
    private Path folder;

    @Test
    void aClassWithTheNameOfAModuleServesTheSearchAndTheGraph() throws IOException {
        compile("Own", """
                public class Own {
                    public static Value Step(IntValue n) { return IntValue.gen(Math.min(n.val + 1, 4)); }
                    public static void main(String[] arguments) {}
                }""");
        Model model = model("TRUE");
        assertEquals(5, new ModelChecker(model, List.of()).check().distinct());
        SpecGraph graph = SpecGraph.open(model.module(), model.file(), List.of());
        assertEquals(
                "{x=1}", graph.steps(graph.initial().getFirst()).getFirst().to().toString());
    }

    @Test
    void valuesOfEveryKindGoThereAndBack() throws IOException {
        compile("Own", """
                public class Own {
                    public static Value Same(Value v) { return new TupleValue(v, new IntervalValue(1, 2)); }
                    public static Value First(SetEnumValue set) { return set.elems.elementAt(0); }
                    public static Value Size(FcnRcdValue f) { return IntValue.gen(f.size()); }
                }""");
        TlcResult result = check("""
                /\\ LET all == <<-3, TRUE, "a", m, {}, <<>>, SUBSET {1}, [b |-> 1..2], [i \\in {0, 5} |-> {m}]>>
                      IN Same(all) = <<all, {1, 2}>>
                   /\\ First({"zebra", "ant"}) = CHOOSE s \\in {"zebra", "ant"} : TRUE
                   /\\ Size(<<7, 8>>) = 2""");
        assertEquals(Verdict.VERIFIED, result.verdict(), result.message());
    }

    @Test
    void anIndexMayReplaceAStandardOperatorAndServeOtherModules() throws IOException {
        index("""
                @TLAPlusOperator(identifier = "Len", module = "Sequences")
                public static Value length(Value v) { return IntValue.gen(9); }
                @Evaluation(definition = "Other", module = "Unused")
                public static Value other() { return null; }""");
        assertEquals(Verdict.VIOLATED, check("Len(<<x>>) = 1").verdict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Same(x)   | throw new IllegalStateException("broken"); | ERROR   | Own.Same has thrown java.lang.IllegalStateException: broken
            Same(x)   | return null;                               | ERROR   | Own.Same has returned null
            Same(x)   | throw new NoSuchMethodError("newer");      | INVALID | --tla2tools
            Same(x)   | return tlc2.module.Naturals.Nat();         | INVALID | --tla2tools
            Same(Nat) | return v;                                  | INVALID | --tla2tools
            """)
    void aCallWithoutAResultIsNoPass(String call, String body, Verdict verdict, String message) throws IOException {
        compile("Own", "public class Own { public static Value Same(Value v) { " + body + " } }");
        assertEnds(verdict, message, check(call + " = " + call));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @Evaluation(definition = "Same", module = "Own") public static Value f(Value v)                    | is an @Evaluation
            @TLAPlusOperator(identifier = "Apply", module = "Own") public static Value f(Value o, Value v)     | takes an operator
            @TLAPlusOperator(identifier = "Sane", module = "Own") public static Value f(Value v)               | fits no operator
            @TLAPlusOperator(identifier = "Same", module = "Own") public static Value f()                      | fits no operator
            @TLAPlusOperator(identifier = "Same", module = "Own") public Value f(Value v)                      | public and static
            @TLAPlusOperator(identifier = "Same", module = "Own") public static Value f(int v)                 | TLC's values
            @TLAPlusOperator(identifier = "Same", module = "Own", minLevel = 1) public static Value f(Value v) | minLevel
            """)
    void aMethodThatCannotBeCalledIsRefused(String header, String message) throws IOException {
        index(header + " { return null; }");
        TlcResult result = check("TRUE");
        assertEnds(Verdict.INVALID, message, result);
        assertEnds(Verdict.INVALID, "--tla2tools", result);
    }

    @Test
    void aClassThatNeedsAMissingOneIsRefused() throws IOException {
        compile("Own", "class Newer {} public class Own { public static Value Same(Newer v) { return null; } }");
        Files.delete(folder.resolve("Newer.class"));
        assertEnds(Verdict.INVALID, "--tla2tools", check("TRUE"));
    }

    @Test
    void anOverrideSeesThePropertiesOfItsCheckAndLeavesNoneBehind() throws IOException {
        compile("Own", """
                public class Own {
                    public static Value Same(Value v) { return IntValue.gen(Integer.getInteger("own.factor")); }
                }""");
        TlcOptions options = TlcOptions.DEFAULT.withProperties(Map.of("own.factor", "3"));
        assertEnds(
                Verdict.VERIFIED,
                "",
                new ModelChecker(model("Same(x) = 3"), List.of(), options, Options.DEFAULT, _ -> {}).check());
        assertNull(System.getProperty("own.factor"));
    }

    private static void assertEnds(Verdict verdict, String message, TlcResult result) {
        assertEquals(verdict, result.verdict(), result.message());
        assertTrue(result.message().contains(message), result.message());
    }

    private TlcResult check(String invariant) throws IOException {
        return new ModelChecker(model(invariant), List.of()).check();
    }

    private Model model(String invariant) throws IOException {
        Files.writeString(folder.resolve("Own.tla"), """
                ---- MODULE Own ----
                Step(n) == n
                Same(v) == TRUE
                First(set) == TRUE
                Size(f) == TRUE
                Apply(F(_), v) == TRUE
                ====""");
        Path module = Files.writeString(folder.resolve("Root.tla"), """
                ---- MODULE Root ----
                EXTENDS Integers, Sequences, Own
                CONSTANT m
                VARIABLE x
                Init == x = 0
                Next == x' = Step(x)
                Inv ==
                   %s
                ====""".formatted(invariant));
        Path file = Files.writeString(folder.resolve("Root.cfg"), "INIT Init NEXT Next INVARIANT Inv CONSTANT m = m");
        return ModelFile.readPlain(file, "root", module, Expectation.VERIFIED);
    }

    private void index(String methods) throws IOException {
        compile("tlc2/overrides/TLCOverrides", """
                public class TLCOverrides implements ITLCOverrides {
                    public Class<?>[] get() { return new Class<?>[] {TLCOverrides.class}; }
                    %s
                }""".formatted(methods));
    }

    private void compile(String type, String code) throws IOException {
        Path source = folder.resolve(type + ".java");
        Files.createDirectories(source.getParent());
        Files.writeString(source, (type.contains("/") ? "package tlc2.overrides;\n" : "") + IMPORTS + code);
        String tlc = ModuleFiles.onClassPath("tlc2/TLC.class").orElseThrow().toString();
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", tlc, source.toString()));
    }
}
