package dev.quorate.checker.randomspecs;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.front.Surroundings;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.liveness.Formula;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.compiler.search.Extras;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.isolated.PlainTlc;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * What the compiler's two back ends and TLC say about one model.
 *
 * @param kind what the compiler has found, in a few words
 * @param states how many distinct states it has found
 * @param hasError whether one of them could not evaluate something
 * @param difference empty if all agree
 */
record Comparison(String kind, long states, boolean hasError, String difference) {
    /** Larger graphs take much time, and show little that is new. */
    private static final long MOST_STATES = 1_000;

    /**
     * The bundled TLC fails for a count of 0 in a bag, which TLC 1.8 takes. Both fail for a key that is no number in an EXCEPT of a
     * function that they happen to hold as a tuple.
     */
    private static final Pattern NEEDLESS_ERROR = Pattern.compile("should be a bag|tuple to a non-integer argument");

    static Comparison of(Model model) {
        try {
            // Bytecode runs from the start, and the plain interpreter repeats each state.
            TlcResult result = check(model, options(3, Long.MAX_VALUE).checkingAll());
            if (result.verdict() == Verdict.UNDECIDED) {
                return new Comparison("undecided", 0, false, "");
            }
            TlcResult tlc = PlainTlc.check(model);
            String difference = agreesWithTlc(model, result, tlc)
                    ? differenceInOtherWays(model, result)
                    : "compiler: %s %s%nTLC:      %s %s"
                            .formatted(summary(result), result.message(), summary(tlc), tlc.message());
            return new Comparison(kindOf(result), result.distinct(), isError(result) || isError(tlc), difference);
        } catch (EngineError e) {
            return new Comparison("fails its own check", 0, false, e.getMessage());
        }
    }

    Comparison called(String other) {
        return new Comparison(other, 0, hasError, difference);
    }

    boolean isDecided() {
        return states > 0 && !hasError;
    }

    private static Options options(int workers, long livenessAfter) {
        return new Options(
                OptionalInt.of(workers), MOST_STATES, Long.MAX_VALUE, livenessAfter, false, _ -> {}, Extras.NONE);
    }

    private static TlcResult check(Model model, Options options) {
        return new ModelChecker(model, List.of()).with(options).check();
    }

    private static boolean agreesWithTlc(Model model, TlcResult result, TlcResult tlc) {
        if (tlc.message().equals(PlainTlc.TAUTOLOGY)) {
            // TLC does not search at all if no behaviour can violate the temporal property.
            return result.loop().isEmpty();
        } else if (NEEDLESS_ERROR.matcher(tlc.message()).find()) {
            return true;
        } else if (tlc.loop().isPresent() && result.verdict() == Verdict.VERIFIED) {
            // The bundled TLC finds a loop that violates P ~> TRUE, or [](FALSE => []P). TLC 1.8 does not.
            return hasTrivialLiveness(model);
        } else if (model.text().contains("VIEW") && model.text().contains("SYMMETRY")) {
            // TLC may count an orbit twice, and then expands other states, whose hidden parts have other steps.
            return true;
        }
        return summary(result).equals(summary(tlc));
    }

    private static boolean hasTrivialLiveness(Model model) {
        Surroundings surroundings = new Surroundings(model.module().getParent(), Map.of(), 0, _ -> {});
        Map<String, List<Formula>> properties =
                new Translation(new Source(model, List.of()).spec(surroundings, Map.of())).liveness();
        return properties.isEmpty()
                || properties.values().stream().anyMatch(all -> all.contains(Formula.of(Term.TRUE)));
    }

    /** The interpreter with its memos, one worker, hardly any memory, and an early check of liveness. */
    private static String differenceInOtherWays(Model model, TlcResult first) {
        TlcResult other = check(model, options(1, first.distinct()).withMostBytes(1));
        // That check may come before another violation, but must not change the verdict.
        boolean isEarlier = other.loop().isPresent() && first.verdict() != Verdict.VERIFIED;
        boolean isSame = summary(other).equals(summary(first)) && other.trace().equals(first.trace());
        return isEarlier || isSame ? "" : "%s in one way, but %s in another".formatted(summary(first), summary(other));
    }

    private static boolean isError(TlcResult result) {
        return kindOf(result).equals("error");
    }

    private static String kindOf(TlcResult result) {
        if (result.verdict() == Verdict.VERIFIED) {
            return "verified";
        } else if (result.verdict() != Verdict.VIOLATED
                || result.property().orElse("").equals("assertion")) {
            return "error";
        }
        return result.loop().isPresent() ? "violates liveness" : "violates safety";
    }

    /** What all must agree on. A graph may have many loops, and each shows the first that it finds. */
    private static String summary(TlcResult result) {
        String kind = kindOf(result);
        return switch (kind) {
            case "verified" -> kind + " with " + result.distinct() + " states";
            case "violates safety" -> kind + " in " + result.trace().size() + " states";
            default -> kind;
        };
    }
}
