package dev.quorate.suite.cli;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.engine.Follower;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.folder.FolderChecks;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Reads the traces of other tools as behaviours of a model. The spec gives them their exact values and their events. */
final class ModelTraces {
    private final Catalog catalog;
    private final Model model;

    /** @param name that of a model in the catalog, or a configuration file for one of its modules */
    ModelTraces(Catalog catalog, String name) {
        this.catalog = catalog;
        model = name.endsWith(".cfg")
                ? ofFile(Path.of(name))
                : catalog.select(List.of(name), Size.LARGE).getFirst();
    }

    static ModelTraces of(Home home, String name) {
        return new ModelTraces(home.catalog(name.endsWith(".cfg") ? List.of() : List.of(name)), name);
    }

    /** Whether some arguments are a model, followed by files. */
    static boolean fits(List<String> names) {
        return names.size() > 1
                && (names.getFirst().endsWith(".cfg")
                        || (names.getFirst().matches("[\\w-]+/[\\w-]+") && !Files.exists(Path.of(names.getFirst()))))
                && names.stream().skip(1).allMatch(name -> Files.isRegularFile(Path.of(name)));
    }

    private Model ofFile(Path file) {
        Path module = FolderChecks.moduleOf(file).map(Path::getFileName).orElse(file);
        Model like = catalog.models().stream()
                .filter(ours -> ours.module().endsWith(module))
                .findFirst()
                .orElseThrow(
                        () -> new BadInputException(
                                file + ": this is no configuration of a module in " + catalog.root()
                                        + "; it may need a line such as  \\* @module MCRaft. For your own spec, use the toolkit"));
        return ModelFile.readPlain(file, like.spec(), like.module(), Expectation.VERIFIED);
    }

    /** If the model has a planted fault, the trace says at which step the spec without it refuses. */
    Trace read(Path file) {
        Trace written = Itf.read(file);
        return OpenSpec.withRoom(Optional.empty(), () -> {
            List<Follower.Visit> visits = follow(model.text(), written, file);
            // The code would take the event of a state that stays for a step.
            List<Map<String, Value>> states = Stream.concat(
                            Stream.of(visits.getFirst()),
                            visits.stream().filter(visit -> visit.step().isPresent()))
                    .map(visit -> visit.state().values())
                    .toList();
            // After the step that closes it, a loop goes on with its second state.
            int closed = visits.size() - written.states().size();
            OptionalInt loop = written.loop().stream()
                    .map(start -> Math.min(start + closed, states.size() - 1))
                    .findAny();
            return Trace.of(
                    new Trace.Header(
                            model.spec(),
                            model.name(),
                            "a behaviour of " + model.id(),
                            model.configuration().constants(),
                            refusedAt(states, written.header(), file)),
                    states,
                    loop);
        });
    }

    /** The code has only the nodes and the network. */
    private OptionalInt refusedAt(List<Map<String, Value>> states, Trace.Header header, Path file) {
        Map<String, String> constants = constantsOf(model);
        if (!constants.values().removeAll(faults())) {
            return OptionalInt.empty();
        }
        List<Trace.State> visible = states.stream()
                .map(state -> new Trace.State(
                        Optional.empty(),
                        Map.of(
                                "nodes",
                                state.get("nodes"),
                                "network",
                                state.get("network"),
                                Trace.EVENT,
                                state.get(Trace.EVENT))))
                .toList();
        try {
            String sound = ModelFile.changed(model, Map.of("CONSTANT", String.join("\n", constants.values())));
            follow(
                    sound,
                    new Trace(header, List.of("nodes", "network", Trace.EVENT), visible, OptionalInt.empty()),
                    file);
            return OptionalInt.empty();
        } catch (Follower.Rejection e) {
            return OptionalInt.of(e.step);
        }
    }

    /** A planted fault replaces a definition of the protocol, in a way that no verified model does. */
    private List<String> faults() {
        Map<String, String> replaced = constantsOf(model);
        catalog.models().stream()
                .filter(other -> other.spec().equals(model.spec())
                        && other.expectation().distinct().isPresent()
                        && other.expectation().violates().isEmpty())
                .forEach(verified ->
                        replaced.values().removeAll(constantsOf(verified).values()));
        Modules modules = Modules.read(
                new ModuleFiles(model.module(), catalog.library()), new ModuleTexts(model.module(), catalog.library()));
        replaced.keySet()
                .removeIf(name -> modules.definition(name)
                        .filter(definition -> Files.exists(Catalog.folderOf(model.module())
                                .resolve(definition.place().module() + ".tla")))
                        .isEmpty());
        return Binding.of(model.spec()).isEmpty() ? List.of() : List.copyOf(replaced.values());
    }

    private static Map<String, String> constantsOf(Model model) {
        return ModelFile.assignments(
                ModelFile.sections(model).getOrDefault("CONSTANT", "").replaceAll("\\s+", " "));
    }

    private List<Follower.Visit> follow(String configuration, Trace trace, Path file) {
        Source source = new Source(model.module(), model.file(), configuration, catalog.library());
        return new Follower(new SpecGraph(new OpenSpec(source, Map.of()))).follow(trace, file.toString());
    }
}
