package dev.quorate.checker.compiler.search;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a user wants from a search besides its result.
 *
 * @param graph the file for all states and steps
 * @param countsAsTlc whether each state is generated as often as in TLC, which can be slower
 * @param listener hears of the initial states, of the progress about once a second, and of the end
 */
public record Extras(
        Optional<Checkpoints.Plan> checkpoints,
        Optional<GraphFile.Plan> graph,
        boolean countsAsTlc,
        Consumer<Statistics> listener) {
    public static final Extras NONE = new Extras(Optional.empty(), Optional.empty(), false, _ -> {});
}
