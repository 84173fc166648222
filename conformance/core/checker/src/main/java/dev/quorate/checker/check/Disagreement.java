package dev.quorate.checker.check;

import dev.quorate.checker.tlc.TlcResult;
import java.util.ArrayList;
import java.util.List;

/** The differences between the results of TLC and the engine. */
final class Disagreement {
    private Disagreement() {}

    static List<String> between(TlcResult tlc, TlcResult engine) {
        List<String> differences = new ArrayList<>();
        if (tlc.loop().isEmpty() || engine.loop().isEmpty()) {
            // Neither says which of several temporal properties is violated. A graph may have many loops, and each
            // reports the first one that it finds.
            compare(
                    "the violated property",
                    tlc.property().orElse("none"),
                    engine.property().orElse("none"),
                    differences);
            compare(
                    "states of the counterexample",
                    tlc.trace().size(),
                    engine.trace().size(),
                    differences);
        }
        if (tlc.generated() != 0) {
            // TLC reports no counts if an initial state violates a property.
            compare("distinct states", tlc.distinct(), engine.distinct(), differences);
            compare("generated states", tlc.generated(), engine.generated(), differences);
        }
        if (engine.details().neverFired().isPresent()) {
            compare("never fired", tlc.details().neverFired(), engine.details().neverFired(), differences);
        }
        if (tlc.depth() != 0) {
            // For a violated temporal property, TLC does not report the depth.
            compare("depth", tlc.depth(), engine.depth(), differences);
        }
        return differences;
    }

    private static void compare(String what, Object tlc, Object engine, List<String> differences) {
        if (!tlc.equals(engine)) {
            differences.add("%s: TLC %s, engine %s".formatted(what, tlc, engine));
        }
    }
}
