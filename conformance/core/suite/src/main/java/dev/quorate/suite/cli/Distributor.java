package dev.quorate.suite.cli;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.model.Model;
import java.nio.file.Path;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Options that let {@code quorate check} search on several machines, one model at a time. A {@link Part} implements this as
 * a mixin of picocli. The default methods leave the search on this machine.
 */
public interface Distributor {
    /** Whether the user has asked for several machines. */
    default boolean isGiven() {
        return false;
    }

    /** Refuses options that would have no effect. */
    default void check(CommandSpec command) {}

    /**
     * Does some work while the machines are connected.
     *
     * @param output the folder for the files of the command
     * @param isFresh whether to discard earlier checkpoints
     */
    default <T> T with(Path output, boolean isFresh, Supplier<T> work) {
        return work.get();
    }

    /** The same checks on those machines. They work only inside {@link #with}. */
    default Checks in(Checks checks) {
        return checks;
    }

    /** Adds to each outcome where the model was searched. */
    default BiFunction<Model, Consumer<String>, ModelOutcome> noted(
            BiFunction<Model, Consumer<String>, ModelOutcome> check) {
        return check;
    }
}
