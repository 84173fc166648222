package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import java.util.Optional;

/** Runs the compiler's search, on this machine or on several. */
public interface Searcher {
    /** The same as {@link ModelChecker#search}. */
    Search search(ModelChecker checker, Optional<SpecSteps.Kind> kind);
}
