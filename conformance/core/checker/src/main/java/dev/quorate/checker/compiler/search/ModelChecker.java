package dev.quorate.checker.compiler.search;

import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks a model: its assumptions, its states or some random behaviours, its liveness, and its postconditions.
 *
 * @param library the folders and jars in which modules are looked up
 * @param tlc says what to check. Its jars, workers and memory are for TLC, and do not count
 * @param printer receives the lines that the spec prints, and warnings
 */
public record ModelChecker(Model model, List<Path> library, TlcOptions tlc, Options options, Consumer<String> printer) {
    /** All states of a model, silently. */
    public ModelChecker(Model model, List<Path> library) {
        this(model, library, TlcOptions.DEFAULT, Options.DEFAULT, _ -> {});
    }

    public ModelChecker with(Options others) {
        return new ModelChecker(model, library, tlc, others, printer);
    }

    /**
     * The verdict.
     *
     * @throws EngineError if the two back ends disagree
     */
    public TlcResult check() {
        return search(Optional.empty()).result();
    }

    /** The same, with the local steps of this kind if the model is verified. */
    public Search search(Optional<SpecSteps.Kind> kind) {
        Run run = new Run(this, kind);
        TlcResult result = TimeLimit.within(
                tlc.timeout(),
                Crew.STACK_BYTES,
                run::result,
                () -> TlcResult.undecided(
                        TimeLimit.message(tlc.timeout()), 0, tlc.timeout().orElse(Duration.ZERO)));
        return new Search(result, run.steps(), this::pathsTo);
    }

    /**
     * The local steps of a model.
     *
     * @throws BadInputException if it is not verified
     */
    public SpecSteps steps(SpecSteps.Kind kind) {
        Search search = search(Optional.of(kind));
        return search.steps()
                .orElseThrow(() ->
                        new BadInputException(model + ": " + search.result().message()));
    }

    /** Searches again, until it has reached the places. */
    private List<List<Map<String, Value>>> pathsTo(List<Place> places) {
        long last = places.stream().mapToLong(Place::state).max().orElse(0);
        Run run = new Run(
                new ModelChecker(
                        model, library, tlc, options.withMostStates(last).with(Extras.NONE), _ -> {}),
                Optional.empty());
        return TimeLimit.within(Optional.empty(), Crew.STACK_BYTES, () -> run.pathsTo(places), List::of);
    }
}
