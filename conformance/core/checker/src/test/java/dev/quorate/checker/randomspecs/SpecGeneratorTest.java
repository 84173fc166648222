package dev.quorate.checker.randomspecs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shape that is never drawn tests nothing. {@code RandomSpecsProperties} requires that the specs are valid. */
@Tag("long")
class SpecGeneratorTest {
    private static final int SPECS = 200;
    private static final int LEAST_PERCENT = 3;
    private static final Map<Theme, List<String>> TEXTS = new EnumMap<>(Theme.class);

    @ParameterizedTest(name = "{1}")
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
                    MAPS; a key is removed; \\[d\\d+ \\\\in DOMAIN (map\\d) \\\\ .*? \\|-> \\1\\[d\\d+]]
                    MAPS; a constructor adds a key; DOMAIN map\\d \\\\cup .*? \\|-> IF
                    MAPS; @@ on the right; map\\d @@
                    MAPS; @@ on the left; @@ map\\d
                    MAPS; an EXCEPT with two keys; \\[map\\d EXCEPT [^\\n]*, !
                    MAPS; an EXCEPT with a longer path; EXCEPT !\\[k]\\S+ =
                    MAPS; a chain of operators; With\\(Without\\(
                    MAPS; a quantifier over the domain; \\\\[AE] \\w+ \\\\in DOMAIN map
                    MAPS; CHOOSE over the domain; CHOOSE \\w+ \\\\in DOMAIN map
                    MAPS; a map as a sequence; Len\\(map
                    MAPS; keys that TLC cannot compare; <<1, Nil, "a">>
                    MAPS; symmetric keys; (?s)Keys == [^\\n]*Node.*SYMMETRY
                    MAPS; two maps; VARIABLES.*map.*map
                    MAPS; a VIEW; VIEW
                    MAPS; operators of Bags; \\([+-]\\)
                    MAPS; a count of 0; :> 0\\) @@|= @ - 1]
                    MAPS; Bags is only imported; (?s)Bags\\b(?!.*(Bag[^s]|CopiesIn|\\([+-]\\)|sqsub))
                    CONJUNCTIONS; an assignment after a disjunction; /\\\\ \\(\\(.* \\\\/ .*\\n +/\\\\ \\w+' =
                    CONJUNCTIONS; a disjunction after an assignment; /\\\\ \\w+' = .*\\n +/\\\\ \\(\\(.* \\\\/
                    CONJUNCTIONS; an assignment reads a primed variable; ' = \\(+(IF \\(?)?\\w+'
                    CONJUNCTIONS; a primed variable is named early; late\\d
                    CONJUNCTIONS; an unreachable error; unreachable|\\\\in Nat
                    CONJUNCTIONS; CASE; CASE
                    CONJUNCTIONS; actions as arguments; Either|Both|ForSome
                    CONJUNCTIONS; a primed argument; Is\\(\\w+'
                    CONJUNCTIONS; ENABLED in an action; \\(~?ENABLED D\\d+ .*\\n(.*\\n)*Next ==
                    CONJUNCTIONS; an instance in an action; !Write
                    FILTERS; a test against a bound name; r \\\\in \\S+ : \\\\[AE] s \\\\in
                    FILTERS; a set variable; s \\\\in jobs
                    FILTERS; the domain of a map; s \\\\in DOMAIN map
                    FILTERS; a primed set; s \\\\in (DOMAIN )?\\w+'
                    FILTERS; CHOOSE; CHOOSE s \\\\in
                    FILTERS; a subset by a condition; \\{s \\\\in
                    FILTERS; a disjunction that holds twice; ELSE \\(s #
                    FILTERS; an operator with two arguments in turn; (D\\d+)\\(.*\\) /\\\\ ~\\1\\(
                    FILTERS; a set as an argument; s \\\\in R
                    FILTERS; a superset; \\\\subseteq \\{r,
                    FILTERS; a set of subsets; \\\\in SUBSET \\{r,
                    NESTED; a function of functions changes; EXCEPT !\\[\\w+]\\[\\w+]
                    NESTED; inner domains differ; \\[m \\\\in (Node \\\\ )?\\{n}
                    NESTED; an inner domain changes; Take\\(@|@@ @
                    NESTED; a record is rebuilt; \\\\in DOMAIN recorder\\d \\|->
                    NESTED; a type invariant; chan\\d \\\\in \\[Node -> \\[
                    MANY_CELLS; more than 64 variables; VARIABLES (\\w+, ){64}
                    MANY_CELLS; the first 60 cells never change; padding == <<xaa
                    MANY_CELLS; symmetry; SYMMETRY
                    MANY_CELLS; liveness; PROPERTY Temporal
                    WIDE; several properties; (?s)% 97.*% 97
                    """)
    void aShapeOccursInEnoughSpecs(Theme theme, String shape, String pattern) {
        List<String> texts = TEXTS.computeIfAbsent(theme, SpecGeneratorTest::texts);
        long percent = 100
                * texts.stream().filter(Pattern.compile(pattern).asPredicate()).count()
                / SPECS;
        System.out.printf("%3d %% of %s: %s%n", percent, theme, shape);
        assertTrue(percent >= LEAST_PERCENT, "only in " + percent + " %");
    }

    private static List<String> texts(Theme theme) {
        return LongStream.range(0, SPECS)
                .mapToObj(seed -> new RandomSpec(theme, seed, Set.of()).toString())
                .toList();
    }
}
