package dev.quorate.suite.cli;

import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.verdict.Result;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * What a module around the core adds to the command line. It names its class in {@code META-INF/services}. Its file
 * {@code commands} tells the launcher when to put it on the class path; see {@link Help}.
 */
public interface Part {
    /** The parts on the class path. */
    static List<Part> all() {
        return ServiceLoader.load(Part.class, Part.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Its commands: classes with picocli's annotations. */
    List<Class<?>> commands();

    /** Its share of {@code quorate verify}, for these models. */
    default Optional<Verification> verification(Catalog catalog, List<Model> models, ResultCache cache) {
        return Optional.empty();
    }

    /** Its options for {@code quorate simulate}; a new object at each call. */
    default Optional<AddedSimulation> simulation() {
        return Optional.empty();
    }

    /** Its options for {@code quorate check}; a new object at each call. */
    default Optional<Distributor> distributor() {
        return Optional.empty();
    }

    /** More models for {@code quorate history}, by their names. Each checks a file in a format of its own. */
    default Map<String, Function<Path, Result>> historyModels() {
        return Map.of();
    }

    /** Checks that run beside those of the core. */
    interface Verification {
        List<Result> run();

        /** A line for the summary, from the results of all checks. */
        String summary(Results all);
    }
}
