package dev.quorate.checker.check;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The differences between the results of TLC and the compiler. */
final class Disagreement {
    private Disagreement() {}

    /** Several workers of TLC may find another violation first, so it must have had one unless it has found none. */
    static List<String> between(Model model, TlcResult tlc, TlcResult engine) {
        List<String> differences = new ArrayList<>();
        if (tlc.loop().isEmpty() || engine.loop().isEmpty()) {
            // A graph may have many loops, and each reports the first one that it finds.
            compare("the verdict", verdict(tlc), verdict(engine), differences);
        }
        if (tlc.verdict() == Verdict.VIOLATED
                && tlc.loop().isEmpty()
                && !tlc.trace().isEmpty()
                && differences.isEmpty()) {
            compare(
                    "states of the counterexample",
                    tlc.trace().size(),
                    engine.trace().size(),
                    differences);
        }
        boolean areCounted = tlc.verdict() == Verdict.VERIFIED && engine.verdict() == Verdict.VERIFIED;
        if (areCounted && !(ModelFile.mayCountOrbitsTwice(model) && tlc.distinct() > engine.distinct())) {
            compare("distinct states", tlc.distinct(), engine.distinct(), differences);
        }
        return differences;
    }

    private static String verdict(TlcResult result) {
        return result.property()
                .map(name -> "violates " + name)
                .orElse(result.verdict().name().toLowerCase(Locale.ROOT));
    }

    private static void compare(String what, Object tlc, Object engine, List<String> differences) {
        if (!tlc.equals(engine)) {
            differences.add("%s: TLC %s, engine %s".formatted(what, tlc, engine));
        }
    }
}
