package dev.quorate.checker.folder;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ExpectedResult;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Similar;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.verdict.Escaped;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a command line changes in a model. A changed model has no recorded result.
 *
 * @param module the root module, in place of the one that the configuration belongs to
 * @param constants values in the notation of a configuration
 * @param isLikeTlc whether to check the files as TLC would: tags mean nothing, and a stale translation of PlusCal counts
 */
public record Variation(
        Optional<Path> module, boolean ignoresDeadlock, Map<String, String> constants, boolean isLikeTlc) {
    public static final Variation NONE = new Variation(Optional.empty(), false, Map.of(), false);

    /** The changed model. */
    Model of(Model model) {
        if (equals(NONE)) {
            return model;
        }
        String text = ModelFile.withValues(model.text(), constants);
        Set<String> assigned = ModelFile.assignments(ModelFile.sections(model).getOrDefault("CONSTANT", ""))
                .keySet();
        text += constants.entrySet().stream()
                .filter(constant -> !assigned.contains(constant.getKey()))
                .map(constant -> "\nCONSTANT " + constant.getKey() + " = " + constant.getValue())
                .collect(Collectors.joining());
        return ModelFile.withText(
                model, ignoresDeadlock ? ModelFile.without(text, "CHECK_DEADLOCK") + "\nCHECK_DEADLOCK FALSE" : text);
    }

    /** Checks the changed model of a catalog, which must violate nothing. */
    public ModelOutcome check(Model model, Checks checks, Consumer<String> progress) {
        requireConstants(model, checks.library());
        return checks.check(
                of(model),
                new ExpectedResult(checks) {
                    @Override
                    public ModelOutcome judge(ModelOutcome found, Search search) {
                        return found.result().property().isPresent() ? found.failed() : found;
                    }

                    @Override
                    public String repeatCommand(Model changed) {
                        return super.repeatCommand(changed) + " " + String.join(" ", options());
                    }
                },
                progress);
    }

    /** Refuses a name that the spec lacks. A configuration would ignore it. */
    void requireConstants(Model model, List<Path> library) {
        for (String name : constants.keySet()) {
            Modules modules =
                    Modules.read(new ModuleFiles(model.module(), library), new ModuleTexts(model.module(), library));
            List<String> names =
                    modules.constants().stream().map(Symbol.Name::name).toList();
            if (!names.contains(name) && modules.definition(name).isEmpty()) {
                throw new BadInputException(
                        "--constant: " + modules.root() + " has no constant " + name + Similar.to(name, names));
            }
        }
    }

    /** The options that repeat it. */
    List<String> options() {
        return Stream.concat(
                        constants.entrySet().stream()
                                .map(constant -> "--constant " + Escaped.shell(constant.toString())),
                        Stream.of("--no-deadlock").filter(_ -> ignoresDeadlock))
                .toList();
    }
}
