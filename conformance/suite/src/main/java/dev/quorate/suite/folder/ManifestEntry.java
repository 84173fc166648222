package dev.quorate.suite.folder;

import dev.quorate.conformance.model.Expectation;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The manifest's entry for one model. It only records results that every version of TLC must find: the number of states
 * is the same in every search of a complete state graph, and the length of the shortest counterexample is, too.
 *
 * @param violates the property that the model violates; empty if it violates none
 * @param trace the number of states of the counterexample, unless it ends in a loop
 * @param distinct the number of distinct states
 * @param generated the number of generated states, including duplicates
 */
record ManifestEntry(Optional<String> violates, OptionalInt trace, OptionalLong distinct, OptionalLong generated) {
    /**
     * The entry for a verified or violated model.
     *
     * @param isShortest whether the counterexample is the shortest one. If not, its length is left out.
     */
    static ManifestEntry of(TlcResult result, boolean isShortest) {
        boolean isComplete = result.verdict() == Verdict.VERIFIED;
        return new ManifestEntry(
                result.property(),
                isComplete
                                || !isShortest
                                || result.loop().isPresent()
                                || result.trace().isEmpty()
                        ? OptionalInt.empty()
                        : OptionalInt.of(result.trace().size()),
                isComplete ? OptionalLong.of(result.distinct()) : OptionalLong.empty(),
                isComplete ? OptionalLong.of(result.generated()) : OptionalLong.empty());
    }

    Expectation expectation() {
        return new Expectation(violates, distinct, OptionalInt.empty());
    }

    /**
     * Says how a result differs from the recorded one.
     *
     * @param isShortest whether the counterexample is the shortest one, which only one worker finds
     */
    List<String> differences(TlcResult result, boolean isShortest) {
        ManifestEntry found = of(result, isShortest);
        if (!violates.equals(found.violates)) {
            return List.of("recorded %s, found %s".formatted(words(violates), words(found.violates)));
        }
        List<String> differences = new ArrayList<>();
        compare("distinct states", distinct, found.distinct, differences);
        compare("generated states", generated, found.generated, differences);
        if (trace.isPresent() && found.trace.isPresent() && !trace.equals(found.trace)) {
            differences.add("recorded a counterexample of %d states, found one of %d"
                    .formatted(trace.getAsInt(), found.trace.getAsInt()));
        }
        return differences;
    }

    private static void compare(String what, OptionalLong recorded, OptionalLong found, List<String> differences) {
        if (recorded.isPresent() && !recorded.equals(found)) {
            differences.add("recorded %,d %s, found %,d".formatted(recorded.getAsLong(), what, found.orElse(0)));
        }
    }

    private static String words(Optional<String> violates) {
        return violates.map(property -> "a violation of " + property).orElse("no violation");
    }
}
