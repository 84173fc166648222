package dev.quorate.mutants;

import dev.quorate.checker.model.Catalog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The mutants of a protocol, and those that the checks have noticed. Mutants that {@link Explanations} names are not
 * checked. Mutants of methods that no step calls are left out: another protocol uses them, or only the server does.
 *
 * @param spec the spec of the protocol
 * @param target what was changed
 * @param mutants the number of mutants
 * @param explained how many of them survive for a known reason
 * @param unviolated mutants of the spec that are noticed although they violate no property: the number of states is another
 *     one, or the code no longer does what the spec says
 * @param survivors the other mutants that no check notices
 * @param outdated the names of explained mutants that no longer exist
 */
public record Mutation(
        String spec,
        Target target,
        int mutants,
        int explained,
        List<Survivor> unviolated,
        List<Survivor> survivors,
        List<String> outdated) {
    static final String NOT_CALLED = "no step calls the method";

    static final String UNVIOLATED = "no property is violated";

    /** The text that is mutated. */
    public enum Target {
        /** The Java code. A mutant survives if it still does what the spec does. */
        CODE,

        /**
         * The spec. A mutant survives if the models violate no property and have as many states as before, and the
         * Java code still does what the spec says.
         */
        SPEC
    }

    /**
     * A mutant that no check notices.
     *
     * @param name names the change, without line numbers
     * @param place the file and line of the change
     * @param note why it does not count as a survivor; otherwise empty
     */
    public record Survivor(String name, String place, String note) {}

    /** A change that can be checked. */
    interface Mutant {
        String name();
    }

    /** Finds the survivors among some mutants. */
    interface Check<T extends Mutant> {
        List<Survivor> survivors(List<T> mutants);
    }

    /**
     * Changes the code or the spec of a protocol, and checks the mutants with its small and modest models.
     *
     * @param folder where the results of mutants of specs are kept, to continue from them
     */
    public static Mutation of(
            String spec,
            Target target,
            Catalog catalog,
            Explanations explanations,
            Optional<Path> folder,
            Consumer<String> progress) {
        Map<String, String> explained = explanations.of(spec, target);
        return switch (target) {
            case CODE -> {
                CodeMutation code = new CodeMutation(spec, catalog, progress);
                yield of(spec, target, explained, code.mutants(), code::survivors);
            }
            case SPEC -> {
                SpecMutation changed = new SpecMutation(spec, catalog, folder, progress);
                yield of(spec, target, explained, changed.mutants(), changed::survivors);
            }
        };
    }

    /** Checks the mutants that are not explained. */
    static <T extends Mutant> Mutation of(
            String spec, Target target, Map<String, String> explained, List<T> mutants, Check<T> check) {
        Set<String> names = mutants.stream().map(Mutant::name).collect(Collectors.toSet());
        List<T> unexplained = mutants.stream()
                .filter(mutant -> !explained.containsKey(mutant.name()))
                .toList();
        Map<String, List<Survivor>> survivors =
                check.survivors(unexplained).stream().collect(Collectors.groupingBy(Survivor::note));
        int notCalled = survivors.getOrDefault(NOT_CALLED, List.of()).size();
        return new Mutation(
                spec,
                target,
                mutants.size() - notCalled,
                mutants.size() - unexplained.size(),
                survivors.getOrDefault(UNVIOLATED, List.of()),
                survivors.getOrDefault("", List.of()),
                explained.keySet().stream()
                        .filter(name -> !names.contains(name))
                        .sorted()
                        .toList());
    }

    /** The number of mutants that a check has noticed. */
    public int killed() {
        return mutants - explained - survivors.size();
    }

    /** Whether each survivor is explained, and each explanation names a mutant that exists. */
    public boolean isExplained() {
        return survivors.isEmpty() && outdated.isEmpty();
    }
}
