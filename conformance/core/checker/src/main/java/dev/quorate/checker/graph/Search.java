package dev.quorate.checker.graph;

import dev.quorate.checker.tlc.TlcResult;
import java.util.Optional;

/**
 * A finished search of a model, by the engine or by TLC.
 *
 * @param steps the steps of the spec; empty if they were not asked for, or if the model was not verified
 * @param paths leads to the places of these steps
 */
public record Search(TlcResult result, Optional<SpecSteps> steps, Paths paths) {
    /** The same search with another result. */
    public Search with(TlcResult other) {
        return new Search(other, steps, paths);
    }
}
