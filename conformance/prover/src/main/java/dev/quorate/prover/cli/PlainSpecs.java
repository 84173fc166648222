package dev.quorate.prover.cli;

import dev.quorate.checker.folder.SpecFolder;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Size;
import dev.quorate.prover.spec.Behaviour;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.spec.Theorem;
import dev.quorate.suite.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options for specs that were not written for this prover. */
final class PlainSpecs {
    @Option(
            names = "--invariant",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Formulas that are inductive together, and give each variable's type. Default: the configuration's invariants.")
    private List<String> invariants = List.of();

    @Option(
            names = "--lemma",
            split = ",",
            paramLabel = "NAME",
            description = "Formulas that follow from these, and help the solver.")
    private List<String> lemmas = List.of();

    @Option(
            names = "--implies",
            split = ",",
            paramLabel = "NAME",
            description = "What else to prove: formulas about a state, or of the form Init /\\ [][A]_v.")
    private List<String> consequences = List.of();

    @Option(
            names = "--init",
            paramLabel = "NAME",
            description = "The initial predicate. Default: the configuration's, or Init; without --next, that of Spec.")
    private Optional<String> init = Optional.empty();

    @Option(
            names = "--next",
            paramLabel = "NAME",
            description = "The action. Default: the configuration's, or Next; without --init, that of Spec.")
    private Optional<String> next = Optional.empty();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A TLC configuration with small constants, for examples. Default: the module's own.")
    private Optional<Path> config = Optional.empty();

    @Option(names = "--effort", paramLabel = "N", description = "Let the solver try N times as long. Default: 1.")
    private Optional<Integer> effort = Optional.empty();

    int effort() {
        BadInputException.checkRange("--effort", effort.orElse(1), 1, 1000);
        return effort.orElse(1);
    }

    boolean isGiven() {
        return Stream.of(invariants, lemmas, consequences).anyMatch(names -> !names.isEmpty())
                || Stream.of(init, next, config, effort).anyMatch(Optional::isPresent);
    }

    /** The models that a module, a configuration or a folder stands for. A module without constants needs no configuration. */
    List<Model> models(Path given) {
        if (!given.toString().endsWith(".tla") || !Files.isRegularFile(given)) {
            List<SpecFolder.Configuration> found = SpecFolder.read(List.of(given));
            if (config.isPresent()) {
                throw new BadInputException("--config: expected a module beside it, found " + given);
            }
            return found.stream().map(this::model).toList();
        }
        Path module = given.toAbsolutePath();
        if (config.filter(file -> !file.toString().endsWith(".cfg")).isPresent()) {
            throw new BadInputException("--config " + config.get() + ": TLC reads only files that end in .cfg");
        } else if (config.isPresent()) {
            return List.of(model(config.get().toAbsolutePath(), module));
        }
        List<Model> own = SpecFolder.of(module).stream().map(this::model).toList();
        return own.isEmpty() ? List.of(withBehaviour(module, "proof", "", List.of())) : own;
    }

    private Model model(SpecFolder.Configuration found) {
        return model(
                found.file(),
                found.module()
                        .filter(Files::exists)
                        .orElseThrow(() -> new BadInputException(found.name()
                                + ": its module is unclear; name the module, and this file with --config")));
    }

    private Model model(Path file, Path module) {
        Model model = ModelFile.readPlain(file, stem(module), module, Expectation.VERIFIED);
        boolean hasBehaviour =
                Stream.of("SPECIFICATION", "INIT", "NEXT").anyMatch(ModelFile.sections(model)::containsKey);
        return hasBehaviour
                ? model
                : withBehaviour(
                        module,
                        model.name(),
                        model.text(),
                        model.configuration().invariants());
    }

    /** TLC reads no configuration without one. */
    private Model withBehaviour(Path module, String name, String text, List<String> checked) {
        String whole = "%s\nINIT %s NEXT %s\n".formatted(text, init.orElse("Init"), next.orElse("Next"));
        var configuration = new Model.Configuration(
                Map.of(), List.of(), List.of(), checked, List.of(), false, Optional.of(whole), Optional.empty());
        return new Model(
                stem(module),
                name,
                "",
                module,
                module,
                Size.SMALL,
                0,
                Expectation.VERIFIED,
                Optional.empty(),
                false,
                configuration);
    }

    private static String stem(Path module) {
        return module.getFileName().toString().replaceFirst("\\.tla$", "");
    }

    /** Unless a configuration or an option says otherwise, a reader takes the result for a statement about Spec. */
    Theorem theorem(Model model, Spec spec) {
        boolean isOpen = Theorem.isGenerated(model) && init.isEmpty() && next.isEmpty();
        List<String> behaviour =
                isOpen && spec.definition("Spec").filter(Behaviour::isTemporal).isPresent()
                        ? List.of("Spec", "Spec")
                        : Theorem.behaviourOf(model);
        List<String> inductive = invariants.isEmpty() ? model.configuration().invariants() : invariants;
        if (inductive.isEmpty()) {
            throw new BadInputException(
                    model.file() + ": there is nothing to prove; name an inductive invariant with --invariant");
        }
        String first = init.orElse(behaviour.get(0));
        String steps = next.orElse(behaviour.get(1));
        if (Theorem.isGenerated(model)
                && !(first.equals("Spec") && steps.equals("Spec"))
                && spec.definition("Spec").isPresent()) {
            new Console().line("%s: the proof ignores Spec, and is about %s and %s", model, first, steps);
        } else if (!List.of(List.of("Spec", "Spec"), List.of("Init", "Next")).contains(List.of(first, steps))) {
            // A configuration that tries an inductive invariant with TLC begins with that invariant, and not with Init.
            new Console()
                    .line("%s: the proof is about the initial states of %s, and the steps of %s", model, first, steps);
        }
        return new Theorem(first, steps, inductive, lemmas, consequences);
    }
}
