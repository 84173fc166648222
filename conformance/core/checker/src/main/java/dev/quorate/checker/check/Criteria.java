package dev.quorate.checker.check;

import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Trace;
import java.util.Optional;

/** What a check demands of a model. Only this differs between our models, a user's folder, and a check of code. */
public interface Criteria {
    /**
     * Adds each deviation to an outcome.
     *
     * @param found its status only says whether the search has a verdict
     */
    ModelOutcome judge(ModelOutcome found, Search search);

    /** The kind of steps that the search must record; empty for none. */
    default Optional<SpecSteps.Kind> steps() {
        return Optional.empty();
    }

    /** Whether recorded steps pass. If both the engine and TLC search, their steps must get the same answer. */
    default boolean accepts(SpecSteps steps) {
        return true;
    }

    /** Whether the report lists the steps of a counterexample. */
    default boolean listsSteps() {
        return false;
    }

    /** The counterexample of a failed check, as it is saved. */
    Trace traceOf(Model model, TlcResult result);

    /** The command that repeats the check. */
    String repeatCommand(Model model);

    /** The command that shows a saved counterexample, without its file. */
    String showCommand();
}
