package dev.quorate.suite.cli;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.MachineBinding;
import dev.quorate.conformance.check.Checks;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.transition.Conformance;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks Java code against every transition of its spec. */
@Command(
        name = "conform",
        mixinStandardHelpOptions = true,
        description = "Check that the Java code does exactly what its spec does.")
final class ConformCommand implements Callable<Integer> {
    @Mixin
    private Inputs inputs;

    @Override
    public Integer call() {
        inputs.json().check();
        Catalog catalog = inputs.catalog();
        List<Model> selected = inputs.models(catalog);
        List<Model> models = selected.stream().filter(Checks::canConform).toList();
        if (models.isEmpty()) {
            throw new BadInputException(reason(selected.get(0)));
        }
        ModelRuns runs = new ModelRuns(new Console());
        runs.run(models, inputs.checks(catalog).together(models.size())::conform);
        runs.write(inputs.json(), "conform");
        new Console().line("conform: %s, %.1f s", runs.conformance(), runs.seconds());
        return runs.status().exitStatus();
    }

    /** Why code cannot be checked against a model. */
    private static String reason(Model model) {
        return Conformance.bindingOf(model.spec()).isPresent()
                ? model + ": code can only be checked against a model that expects no violation and is not marked"
                        + " with @conform no; `quorate list` marks these with *"
                : "there is no Java code for the spec \"%s\": no binding on the class path has this name. QUORATE_CLASSPATH"
                                .formatted(model.spec())
                        + " adds your classes to it, and META-INF/services/" + Binding.class.getName()
                        + " must name your binding. The bindings found are for "
                        + Stream.concat(
                                        Binding.specs().stream(),
                                        MachineBinding.all().stream().map(MachineBinding::spec))
                                .collect(Collectors.joining(", "));
    }
}
