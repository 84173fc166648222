package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Compares the searches of the compiler and of the bundled TLC. That version has known bugs, and lacks much of today's
 * TLA+. So a model passes only if both say so, and the compiler explains each failure.
 *
 * @param hasOneWorker whether TLC has searched in the compiler's order. Several workers may meet another failure first
 */
@NullMarked
record SecondOpinion(Model model, Search compiled, Search byTlc, boolean hasOneWorker) {
    private static final String NO_OPINION =
            "TLC 1.7.3 cannot check this model, though Quorate can. For a second opinion, choose a newer TLC with --tla2tools.\n";

    /**
     * The search that counts. It has TLC's steps if both have verified the model.
     *
     * @throws EngineError if they disagree
     */
    Search agreed(Predicate<SpecSteps> accepts) {
        TlcResult ours = compiled.result();
        TlcResult theirs = byTlc.result();
        if (!hasPassed(theirs) && theirs.verdict() != Verdict.VIOLATED) {
            boolean hasFailed =
                    !hasPassed(ours) && model.expectation().violates().isEmpty();
            String why = theirs.verdict() == Verdict.UNDECIDED ? theirs.message() : NO_OPINION + theirs.message();
            return hasFailed
                    ? compiled
                    : new Search(TlcResult.undecided(why, 0, theirs.time()), Optional.empty(), compiled.paths());
        } else if (ours.verdict() == Verdict.TESTED || theirs.verdict() == Verdict.TESTED) {
            // Their samples differ, so each may find what the other does not.
            return hasPassed(ours) && !hasPassed(theirs) ? byTlc : compiled;
        } else if (hasPassed(ours) || hasPassed(theirs)) {
            require("the verdict", verdict(theirs), verdict(ours));
            if (!ModelFile.mayCountOrbitsTwice(model) || theirs.distinct() < ours.distinct()) {
                require("distinct states", theirs.distinct(), ours.distinct());
            }
            Optional<Boolean> conforms = byTlc.steps().map(accepts::test);
            require(
                    "whether the code conforms",
                    conforms.orElse(true),
                    compiled.steps().map(accepts::test).orElse(true));
            return byTlc.with(theirs.withFindingsOf(ours));
        } else if (hasOneWorker && ours.loop().isEmpty() && theirs.loop().isEmpty()) {
            // TLC looks for loops by the clock, so it may find one sooner or later. Of a property, it may name only a
            // part.
            if (!violatesProperty(ours) || violatesProperty(theirs)) {
                require("the verdict", verdict(theirs), verdict(ours));
            }
            if (!theirs.trace().isEmpty()) {
                require(
                        "states of the counterexample",
                        theirs.trace().size(),
                        ours.trace().size());
            }
        }
        return compiled;
    }

    private boolean violatesProperty(TlcResult result) {
        return result.property()
                .filter(model.configuration().properties()::contains)
                .isPresent();
    }

    private static boolean hasPassed(TlcResult result) {
        return result.verdict() == Verdict.VERIFIED || result.verdict() == Verdict.TESTED;
    }

    private static String verdict(TlcResult result) {
        return result.property()
                .map(name -> "violates " + name)
                .orElse(result.verdict().name().toLowerCase(Locale.ROOT));
    }

    private static void require(String what, Object tlc, Object engine) {
        if (!tlc.equals(engine)) {
            throw new EngineError("The engine and TLC disagree: %s: TLC %s, engine %s".formatted(what, tlc, engine));
        }
    }
}
