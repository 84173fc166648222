package dev.quorate.checker.check;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.engine.Replay;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * As in TLC, a check of safety ignores a conjunct {@code []P} of a spec. So its counterexample may be no behaviour of the spec.
 *
 * @param place that of a temporal conjunct, other than fairness
 * @param isBroken whether it is known to rule out the counterexample
 */
@NullMarked
public record IgnoredConjunct(String place, boolean isBroken) {
    /** The conjunct that rules out the counterexample of a result, or else one that might. */
    public static Optional<IgnoredConjunct> find(
            Model model, List<Path> library, Map<String, String> properties, TlcResult result) {
        if (result.trace().isEmpty()
                || result.loop().isPresent()
                || !ModelFile.sections(model).containsKey("SPECIFICATION")) {
            return Optional.empty();
        }
        try {
            return OpenSpec.withRoom(Optional.empty(), () -> {
                OpenSpec spec = new OpenSpec(new Source(model, library), properties);
                Optional<IgnoredConjunct> first =
                        spec.restriction().map(place -> new IgnoredConjunct(place.toString(), false));
                return first.isPresent() && result.hasStates()
                        ? broken(spec, result).or(() -> first)
                        : first;
            });
        } catch (BadInputException e) {
            // The spec needs an official TLC. The counterexample stands, as it would there.
            return Optional.empty();
        }
    }

    private static Optional<IgnoredConjunct> broken(OpenSpec spec, TlcResult result) {
        try {
            return new Replay(spec, result.trace(), result.loop())
                    .brokenRestriction()
                    .map(place -> new IgnoredConjunct(place.toString(), true));
        } catch (BadInputException e) {
            return Optional.empty();
        }
    }
}
