package dev.quorate.suite.cli;

import dev.quorate.checker.engine.StepEngine;
import dev.quorate.checker.model.BadInputException;
import java.util.Map;
import java.util.Optional;

/** Searches a model on several machines. The module {@code conformance/spark} implements this, so no other needs Spark. */
public interface Distributor extends AutoCloseable {
    /** Found by {@link java.util.ServiceLoader}. */
    interface Provider {
        /**
         * Connects to a cluster.
         *
         * @param settings Spark's properties
         * @throws BadInputException if it cannot
         */
        Distributor open(String master, Map<String, String> settings);
    }

    /**
     * The result of a search.
     *
     * @param answer empty if the model must be checked on one machine
     * @param note why it must; or else how it was searched
     */
    record Searched(Optional<StepEngine.Answer> answer, String note) {}

    /**
     * Searches a model, from its last checkpoint on.
     *
     * @param checkpoints a path or a URI. Each model has a folder in it.
     * @param isFresh whether to discard an earlier checkpoint
     */
    Searched search(StepEngine.Task task, String checkpoints, boolean isFresh);

    @Override
    void close();
}
