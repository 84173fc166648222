package dev.quorate.prover.spec;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is to be proved, by the names of definitions.
 *
 * @param init the initial predicate, or the whole specification
 * @param next the action, or the whole specification again
 * @param invariants together, they are inductive
 * @param lemmas each follows from the invariants and the lemmas before it
 * @param consequences what follows from all these: formulas about a state, or of the form {@code Init /\ [][A]_v}
 */
public record Theorem(
        String init, String next, List<String> invariants, List<String> lemmas, List<String> consequences) {
    /** The theorem of a proof module. A model that specifies the behaviour in a module of its own does not count. */
    public static Theorem ofProofModule(Spec spec, Model model) {
        Function<List<String>, List<String>> defined = names ->
                names.stream().filter(name -> spec.definition(name).isPresent()).toList();
        List<String> behaviour = defined.apply(behaviourOf(model));
        if (behaviour.size() < 2 || behaviour.equals(List.of("Init", "Next"))) {
            // A reader takes "proved" for a statement about Spec.
            behaviour = spec.definition("Spec").isPresent() ? List.of("Spec", "Spec") : List.of("Init", "Next");
        }
        spec.definition("Safety").filter(Behaviour::isTemporal).ifPresent(safety -> {
            throw new BadInputException(
                    safety.place() + ": Safety is about one state; a property of steps belongs in StepSafety");
        });
        List<String> consequences = new ArrayList<>(List.of("Safety"));
        consequences.addAll(defined.apply(List.of("StepSafety")));
        return new Theorem(
                behaviour.get(0),
                behaviour.get(1),
                List.of("Inductive"),
                defined.apply(List.of("Lemmas")),
                consequences);
    }

    /** Whether the INIT and NEXT of a model were added only because TLC needs some. */
    public static boolean isGenerated(Model model) {
        return model.file().equals(model.module());
    }

    /** The names that a model gives for {@link #init} and {@link #next}. */
    public static List<String> behaviourOf(Model model) {
        Map<String, String> sections = ModelFile.sections(model);
        return Stream.of("Init", "Next")
                .map(usual -> sections.getOrDefault(
                                "SPECIFICATION", sections.getOrDefault(usual.toUpperCase(Locale.ROOT), usual))
                        .strip())
                .toList();
    }
}
