package dev.quorate.harness.transition;

import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Renaming;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Checks Java code against the local steps of a spec.
 *
 * <p>Where the spec does something, the code must do the same. Where the spec does nothing, the code must do nothing,
 * too. This does not need TLC, so the steps can be reused for any version of the code.
 */
public final class StepChecker {
    private final SpecSteps.Kind kind;
    private final BiConsumer<SpecSteps, Findings> comparison;

    /** Checks the code of a protocol, also with its nodes renamed. */
    public StepChecker(Code<?, ?, ?> code, Renaming renaming) {
        kind = SpecSteps.Kind.PROTOCOL;
        comparison = (spec, findings) -> new ProtocolComparison(code, findings).compare(spec, renaming);
    }

    /** Checks the code of a protocol against a model. */
    public StepChecker(Binding<?, ?, ?> protocol, Model model) {
        this(new Code<>(protocol, model.configuration().constants()), Renaming.of(model));
    }

    /**
     * Checks the code of a state machine against a model.
     *
     * @throws BadInputException if the model has a symmetry, which hides steps from the code
     */
    public StepChecker(MachineBinding machine, Model model) {
        if (!model.configuration().symmetric().isEmpty()) {
            throw new BadInputException(model + ": a state machine cannot be checked against a model with SYMMETRY");
        }
        Constants constants = new Constants(model.configuration().constants());
        kind = SpecSteps.Kind.MACHINE;
        comparison = (spec, findings) -> MachineComparison.compare(spec, machine, constants, findings);
    }

    /**
     * Checks the code that is bound to the spec of a model.
     *
     * @throws BadInputException if there is none
     */
    public static StepChecker of(Model model) {
        return MachineBinding.of(model.spec())
                .map(machine -> new StepChecker(machine, model))
                .orElseGet(() -> new StepChecker(codeOf(model), Renaming.of(model)));
    }

    /** The class that binds a spec to its Java code, be it a protocol or a state machine; empty if there is none. */
    public static Optional<Class<?>> bindingOf(String spec) {
        return Binding.of(spec)
                .<Class<?>>map(Object::getClass)
                .or(() -> MachineBinding.of(spec).map(Object::getClass));
    }

    /**
     * The protocol that is bound to the spec of a model.
     *
     * @throws BadInputException if there is none
     */
    public static Code<?, ?, ?> codeOf(Model model) {
        Binding<?, ?, ?> binding = Binding.of(model.spec())
                .orElseThrow(() -> new BadInputException("no Java code is bound to the spec " + model.spec()
                        + "; add a service " + Binding.class.getName() + " to the classpath"));
        return new Code<>(binding, model.configuration().constants());
    }

    /** The kind of steps that a search must record for this code. */
    public SpecSteps.Kind kind() {
        return kind;
    }

    /** Checks all steps. */
    public ConformanceReport check(SpecSteps spec) {
        return check(spec, new Findings(false));
    }

    /**
     * Checks the steps up to the first divergence. They are in the order of the search, so this is the one that is
     * closest to an initial state.
     */
    public ConformanceReport checkUntilFirst(SpecSteps spec) {
        return check(spec, new Findings(true));
    }

    /** Whether no step diverges. Unlike {@link ConformanceReport#conforms}, this ignores coverage. */
    public boolean conforms(SpecSteps spec) {
        return checkUntilFirst(spec).divergenceCount() == 0;
    }

    private ConformanceReport check(SpecSteps spec, Findings findings) {
        try {
            comparison.accept(spec, findings);
        } catch (Findings.Stop e) {
            // The report has the divergence, and counts what was checked until then.
        }
        return findings.report(spec);
    }
}
