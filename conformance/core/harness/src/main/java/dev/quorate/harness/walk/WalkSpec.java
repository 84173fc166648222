package dev.quorate.harness.walk;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.process.TlcRun;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.GeneratedModule;
import dev.quorate.harness.evaluation.SpecError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A spec without bounds, such as {@code WalkRaftComplete.tla}. It connects free walks and the spec in both directions. Unlike
 * the trace spec for a log, it keeps the ghost variables and all guards, so the spec's own properties can be checked.
 *
 * @param library the folders of the specs
 */
public record WalkSpec(Model model, List<Path> library) {
    /** The walk spec of a protocol, if there is one. */
    public static Optional<WalkSpec> of(Binding<?, ?, ?> binding, List<Path> library) {
        String name = "Walk" + binding.module();
        return library.stream()
                .map(folder -> folder.resolve(name + ".cfg"))
                .filter(Files::exists)
                .findFirst()
                .map(file -> ModelFile.readPlain(
                        file, binding.spec(), file.resolveSibling(name + ".tla"), Expectation.VERIFIED))
                .map(model -> new WalkSpec(model, library));
    }

    /**
     * What the spec says about a walk.
     *
     * @param violated the spec's properties that a step violates. If there are any, the spec allows all steps up to it
     * @param problem why the walk is not a safe behaviour of the spec, or why there is no verdict
     */
    public record Answer(Status status, List<String> violated, Optional<Failure> problem) {}

    /** Opens a module with the text of a configuration, and lets a check follow a trace in it. */
    static Answer answer(
            String module, Path file, String configuration, List<Path> library, Function<Evaluator, Answer> check) {
        Supplier<Answer> work = () -> {
            // So the library decides which module this is.
            Evaluator spec = GeneratedModule.read(
                    "Followed" + module,
                    "EXTENDS " + module,
                    root -> new Evaluator(new Source(root, file, configuration, library), Map.of(), Map.of()));
            try {
                return check.apply(spec);
            } catch (SpecError e) {
                throw new BadInputException("cannot evaluate " + module + ": " + e.getMessage(), e);
            }
        };
        return Evaluator.within(
                Optional.empty(),
                work,
                why -> new Answer(Status.UNDECIDED, List.of(), Optional.of(Failure.error(why))));
    }

    /**
     * Takes the steps of a walk in the spec, compares each state, and checks each property. If all is well, it follows
     * the {@link RulesLink}, where the protocol has one.
     *
     * @throws BadInputException if the spec has an error
     */
    public Answer follow(Walk<?, ?, ?> walk) {
        Trace trace = walk.trace();
        String text = ModelFile.withValues(model.text(), trace.header().constants());
        Answer ofSpec = answer(model.name(), model.file(), text, library, spec -> WalkCheck.follow(spec, trace));
        return RulesLink.of(walk.binding().module(), library)
                .filter(any -> ofSpec.status() == Status.OK)
                .map(link -> link.follow(trace))
                .orElse(ofSpec);
    }

    /**
     * Runs TLC's own simulation mode, which checks each property in each state.
     *
     * @param depth the most steps in each behaviour
     * @param each receives the behaviours that TLC has completed
     * @return a violation, if TLC stops early because of one. Samples verify nothing, so otherwise it is only tested
     */
    public TlcResult simulate(long seed, int behaviours, int depth, Consumer<Trace> each) {
        return new TlcRun(
                        model,
                        library,
                        TlcOptions.DEFAULT.simulating(new TlcOptions.Simulation(seed, behaviours, depth)))
                .simulate(states -> each.accept(Trace.of(model, "A random behaviour", states)));
    }
}
