package dev.quorate.harness.check;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.StepChecker;
import java.nio.file.Path;
import java.util.List;

/**
 * A model of a spec that a protocol is compared with. The protocol is a pure function, so the model may have millions of
 * states. Create it with {@code Quorate.model}.
 *
 * <p>An event is tried only with values that the spec accepts somewhere, so let the spec choose an argument freely even
 * where it ignores it. An argument is not varied if, for a type of message, it is constant or equals a field of the
 * message. Each state is rebuilt from the spec's value, so the check cannot see what depends on the order or the
 * identity of your collections.
 */
public final class ProtocolModel {
    /** Where the trace of a failed check is saved. */
    private static final Path OUTPUT = Path.of("target");

    private final Model model;

    private ProtocolModel(Model model) {
        this.model = model;
    }

    /** The model in a configuration file, such as {@code specs/relay/models/plain.cfg}. */
    public static ProtocolModel of(Path configuration) {
        return new ProtocolModel(ModelFile.read(configuration));
    }

    /**
     * Checks every step of the protocol.
     *
     * @return what was checked
     * @throws AssertionError if the protocol does something else than the spec, or the spec violates a property
     */
    public ConformanceReport isFollowedBy(Binding<?, ?, ?> protocol) {
        // The spec may extend modules in the folders beside its own.
        Path own = Catalog.folderOf(model.module());

        Catalog around = new Catalog(own.getParent(), List.of(), Project.libraryInThisJvm(model.module(), List.of()));
        List<Path> library = around.library();
        List<Path> borrowed = new ModuleFiles(model.module(), library)
                .all().stream()
                        .filter(file -> !Catalog.folderOf(file).equals(own))
                        .map(Path::getFileName)
                        .toList();
        around.refuseEqualNames(file -> borrowed.contains(file.getFileName()));
        CodeChecks checks = new CodeChecks(new Checks(library, TlcOptions.DEFAULT, OUTPUT), new Traces(OUTPUT));
        ModelOutcome outcome = checks.conform(model, new StepChecker(protocol, model), progress -> {});
        if (outcome.status() != Status.OK) {
            throw new AssertionError("\n" + String.join("\n", outcome.problems()));
        }
        return outcome.report(ConformanceReport.class).orElseThrow();
    }
}
