package dev.quorate.mutants;

import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Renaming;
import dev.quorate.checker.model.Size;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.search.StepLimit;
import dev.quorate.harness.transition.StepChecker;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Checks mutants of the Java code of a protocol against the steps of its spec. The steps do not depend on the code, so
 * each model is searched once for all mutants.
 */
final class CodeMutation {
    /** The packages of the protocols. Only their classes are changed. */
    private static final List<String> PROTOCOLS =
            List.of("dev.quorate.paxos.", "dev.quorate.raft.", "dev.quorate.replication.", "dev.quorate.zab.");

    /** The name of one of our classes in a constant pool: by itself, or as a part of a descriptor. */
    private static final Pattern CLASS_NAME = Pattern.compile("dev/quorate/[\\w/$]+");

    private final Catalog catalog;
    private final Consumer<String> progress;
    private final Binding<?, ?, ?> binding;
    private final List<Model> models;

    /** The mutants whose changed method was called. */
    private final Set<CodeMutant> called = ConcurrentHashMap.newKeySet();

    CodeMutation(String spec, Catalog catalog, Consumer<String> progress) {
        this.catalog = catalog;
        this.progress = progress;
        binding = Binding.of(spec).orElseThrow();
        models = catalog.select(List.of(spec), Size.MODEST).stream()
                .filter(model -> model.spec().equals(spec) && CodeChecks.canConform(model))
                .sorted(Comparator.comparingLong(
                        model -> model.expectation().distinct().orElse(Long.MAX_VALUE)))
                .toList();
    }

    /** The mutants of all classes that implement the protocol. */
    List<CodeMutant> mutants() {
        return types().stream().flatMap(type -> CodeMutant.of(type).stream()).toList();
    }

    /** The names of all classes that implement the protocol. */
    Set<String> types() {
        Set<String> types = new TreeSet<>();
        String protocol = binding.protocol(models.get(0).configuration().constants())
                .getClass()
                .getName();
        collect(protocol, types);
        return types;
    }

    /** Adds a class and all that it uses, except for the generated {@code withX} methods. */
    private static void collect(String type, Set<String> types) {
        if (isProtocol(type) && !type.endsWith("Builder$With") && types.add(type)) {
            for (PoolEntry entry : ClassFile.of().parse(CodeMutant.bytes(type)).constantPool()) {
                if (entry instanceof Utf8Entry text) {
                    CLASS_NAME
                            .matcher(text)
                            .results()
                            .forEach(used -> collect(used.group().replace('/', '.'), types));
                }
            }
        }
    }

    private static boolean isProtocol(String type) {
        return PROTOCOLS.stream().anyMatch(type::startsWith);
    }

    /** The mutants that conform to the spec in all models. It begins with the smallest model, and ends when none is left. */
    List<Mutation.Survivor> survivors(List<CodeMutant> mutants) {
        List<CodeMutant> survivors = mutants;
        for (Model model : models) {
            if (!survivors.isEmpty()) {
                progress.accept("%s: %d of %d mutants are left".formatted(model, survivors.size(), mutants.size()));
                SpecSteps steps = steps(model);
                List<CodeMutant> left = new ArrayList<>();
                ParallelTasks.run(
                        survivors,
                        mutant -> conforms(mutant, model, steps) ? Optional.of(mutant) : Optional.<CodeMutant>empty(),
                        mutant -> mutant.ifPresent(left::add));
                survivors = left;
            }
        }
        return survivors.stream()
                .map(mutant -> new Mutation.Survivor(
                        mutant.name(), mutant.place(), called.contains(mutant) ? "" : Mutation.NOT_CALLED))
                .toList();
    }

    private SpecSteps steps(Model model) {
        SpecSteps steps = new ModelChecker(model, catalog.library()).steps(SpecSteps.Kind.PROTOCOL);
        if (!new StepChecker(StepChecker.codeOf(model), new Renaming(List.of())).conforms(steps)) {
            throw new IllegalStateException(
                    model + ": the unchanged code does not conform; run quorate conform " + model);
        }
        return steps;
    }

    private boolean conforms(CodeMutant mutant, Model model, SpecSteps steps) {
        try {
            return new StepChecker(code(load(mutant.bug()), model), new Renaming(List.of())).conforms(steps);
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            return false; // The mutant fails before its first step.
        } finally {
            if (StepLimit.wasCalled()) {
                called.add(mutant);
            }
        }
    }

    private static <S, E, M> Code<S, E, M> code(Binding<S, E, M> mutant, Model model) {
        return new Code<>(
                new StepLimit.Limited<>(mutant, model.configuration().constants()),
                model.configuration().constants());
    }

    private Binding<?, ?, ?> load(PlantedBug bug) throws ReflectiveOperationException {
        String own = binding.getClass().getPackageName() + ".";
        return (Binding<?, ?, ?>) bug.loader(type -> isProtocol(type) || type.startsWith(own))
                .loadClass(binding.getClass().getName())
                .getConstructor()
                .newInstance();
    }
}
