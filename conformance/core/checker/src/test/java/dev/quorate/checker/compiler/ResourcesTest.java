package dev.quorate.checker.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.tlc.TlcResult;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A result depends neither on the workers, nor on whether states go to the disk and values are collected. */
@Tag("long")
class ResourcesTest {
    /** The words of up to six letters, each with its set of prefixes. So nearly every state has new values. */
    private static final String WORDS = """
            CONSTANT Letter
            VARIABLES word, prefixes
            vars == <<word, prefixes>>
            Init == word = <<>> /\\ prefixes = {}
            Add == Len(word) < 6 /\\ \\E c \\in Letter : word' = Append(word, c) /\\ prefixes' = prefixes \\cup {word}
            Clear == Len(word) = 6 /\\ word' = <<>> /\\ prefixes' = {}
            Spec == Init /\\ [][Add \\/ Clear]_vars /\\ WF_vars(Add \\/ Clear)
            Letters == {word[i] : i \\in DOMAIN word}
            Prefixes == prefixes = {SubSeq(word, 1, n) : n \\in 0..Len(word) - 1}
            Repeats == Cardinality(Letters) < 6
            Returns == []<>(word = <<>>)
            Varies == []<>(Letters # Letter /\\ Len(word) = 6)
            Grows == []<><<word \\in prefixes' /\\ Len(word') = 6>>_vars
            Stammers == []<><<Len(word') = 6 /\\ Letters' = Letters>>_vars
            Renamings == Permutations(Letter)
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // 6^0 + ... + 6^6, and the sum of the first seven Bell numbers.
        "INVARIANT Prefixes, verified 55987",
        "INVARIANT Prefixes SYMMETRY Renamings, verified 279",
        "INVARIANT Prefixes Repeats, Repeats 7",
        "PROPERTY Returns, verified 55987",
        "PROPERTY Varies, Varies loops",
        "PROPERTY Grows, verified 55987",
        "PROPERTY Stammers, Stammers loops"
    })
    void allWaysToSearchGiveOneResult(String checks, String answer) {
        String configuration = "SPECIFICATION Spec CONSTANT Letter = {a, b, c, d, e, f} " + checks;
        Options one = Options.DEFAULT.withWorkers(OptionalInt.of(1));
        Options three = Options.DEFAULT.withWorkers(OptionalInt.of(3));
        TlcResult first = Answers.check(folder, WORDS, configuration, one);
        assertEquals(answer, Answers.of(first), first.message());
        for (Options options : List.of(three, one.withMostBytes(1), three.withMostBytes(1 << 20))) {
            TlcResult other = Answers.check(folder, WORDS, configuration, options);
            assertEquals(answer, Answers.of(other), other.message());
            assertEquals(first.distinct(), other.distinct());
            assertEquals(first.trace(), other.trace());
        }
    }
}
