package dev.quorate.checker.tlc;

import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Issue 525 of TLC. For safety, it ignores a conjunct {@code []P} of a spec. So its counterexample may be no behaviour of the spec.
 *
 * @param result has the counterexample
 */
public record IgnoredConjunct(Model model, List<Path> library, TlcResult result) {
    /**
     * A temporal conjunct of the spec, other than fairness.
     *
     * @param isBroken whether it is known to rule out the counterexample
     */
    public record Found(String place, boolean isBroken) {}

    /** The conjunct that rules out the counterexample, or else one that might. */
    public Optional<Found> find() {
        return result.trace().isEmpty()
                        || result.loop().isPresent()
                        || !ModelFile.sections(model).containsKey("SPECIFICATION")
                ? Optional.empty()
                : TlcLoader.run(
                        "dev.quorate.checker.isolated.SpecConjuncts",
                        this,
                        TlcOptions.DEFAULT,
                        why -> Optional.empty());
    }
}
