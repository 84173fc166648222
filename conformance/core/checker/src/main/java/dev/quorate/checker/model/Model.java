package dev.quorate.checker.model;

import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A spec with finite bounds, and the expected result of checking it. It is stored as a TLC configuration file, which
 * plain TLC can read; {@link Tags} explains its comments.
 *
 * @param spec the name of the spec, such as {@code raft}
 * @param name the name of the model within the spec, such as {@code small}
 * @param description what the model covers: the first comment in the file
 * @param module the TLA+ file of the root module
 * @param file the configuration file, or the {@code faults.yaml} that has the model
 * @param size how long the check takes
 * @param workers the number of TLC workers; 0 for one per core
 * @param expectation the expected result
 * @param trace the name of the committed trace with the expected violation, if there is one
 * @param conformable whether Java code can be checked against this model. It must expect no violation, and its bounds
 *     must not disable anything that the protocol allows.
 * @param configuration the contents of the file
 */
public record Model(
        String spec,
        String name,
        String description,
        Path module,
        Path file,
        Size size,
        int workers,
        Expectation expectation,
        Optional<String> trace,
        boolean conformable,
        Configuration configuration) {

    /**
     * The relevant part of a TLC configuration.
     *
     * @param constants the constants with a value, without those that are replaced by an operator
     * @param symmetric the constants whose elements are interchangeable under SYMMETRY
     * @param properties the names after PROPERTY
     * @param invariants the names after INVARIANT
     * @param constraints the names after CONSTRAINT and ACTION_CONSTRAINT
     * @param mergesStates whether there is a VIEW or a SYMMETRY, with which one state stands for others
     * @param derived the text for TLC, if the model is written as a difference from another one
     * @param problem the mistake in its file, if it has one. Such a model cannot be checked
     */
    public record Configuration(
            Map<String, Value> constants,
            List<String> symmetric,
            List<String> properties,
            List<String> invariants,
            List<String> constraints,
            boolean mergesStates,
            Optional<String> derived,
            Optional<String> problem) {}

    /** Stands for a model that cannot be read, so that it fails alone, and only if somebody asks for it. */
    public static Model broken(String spec, String name, Path file, String problem) {
        Configuration none = new Configuration(
                Map.of(), List.of(), List.of(), List.of(), List.of(), false, Optional.empty(), Optional.of(problem));
        return new Model(
                spec, name, problem, file, file, Size.SMALL, 1, Expectation.VERIFIED, Optional.empty(), true, none);
    }

    /** The name on the command line: {@code spec/name}. */
    public String id() {
        return spec + "/" + name;
    }

    /** Throws the mistake in its file, if it has one, as a {@link BadInputException}. */
    public void requireReadable() {
        if (configuration.problem().isPresent()) {
            throw new BadInputException(configuration.problem().get());
        }
    }

    /** The configuration as plain TLC reads it. */
    public String text() {
        requireReadable();
        return configuration.derived().orElseGet(() -> TextFile.read(file));
    }

    /** TLC names a property of another module by its location. Returns the name under PROPERTY instead. */
    public String nameOf(String violated) {
        List<String> properties = configuration.properties();
        return violated.equals("deadlock")
                        || properties.contains(violated)
                        || configuration.invariants().contains(violated)
                        || properties.size() != 1
                ? violated
                : properties.get(0);
    }

    @Override
    public String toString() {
        return id();
    }
}
