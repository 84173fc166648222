package dev.quorate.suite.folder;

import dev.quorate.conformance.check.Checks;
import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.model.Folders;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Searches the state graph of a model that was written for plain TLC, and adds what TLC leaves out: which temporal
 * property is violated, and which action each step of the counterexample is.
 */
record PlainSearch(Checks checks, Model model, Consumer<String> progress) {
    ModelOutcome run() {
        ModelOutcome outcome = of(model);
        if (!checks.tlc().jars().isEmpty()) {
            // An official TLC gets the user's own files. It names temporal properties.
            return outcome;
        }
        List<String> properties = model.configuration().properties();
        boolean isNamed = outcome.result().loop().isEmpty()
                || properties.contains(outcome.result().property().orElse(""));
        // To find out which temporal property is violated, check one at a time.
        return isNamed
                ? outcome
                : properties.stream()
                        .map(property -> with(ModelFile.changed(
                                model.file(), Map.of("POSTCONDITION", "", "INVARIANT", "", "PROPERTY", property))))
                        .filter(each -> each.result().verdict() == Verdict.VIOLATED)
                        .findFirst()
                        .orElse(outcome);
    }

    /** Searches with another text of the configuration. */
    private ModelOutcome with(String configuration) {
        try {
            // The name of the file is the name of the model.
            Path folder = Files.createTempDirectory("quorate-");
            Path file = folder.resolve(model.file().getFileName());
            // After the time limit, the JVM does not wait for this thread.
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            try {
                Files.writeString(file, configuration);
                return of(ModelFile.readPlain(file, model.spec(), model.module(), model.expectation()));
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a temporary file: " + e.getMessage(), e);
        }
    }

    private ModelOutcome of(Model changed) {
        ModelOutcome outcome = checks.search(changed, progress);
        TlcResult result = NamedSteps.of(outcome.result(), changed, checks.library());
        return new ModelOutcome(
                model,
                result,
                outcome.report(),
                outcome.problems(),
                outcome.status(),
                outcome.byTlc(),
                outcome.checkedOn());
    }
}
