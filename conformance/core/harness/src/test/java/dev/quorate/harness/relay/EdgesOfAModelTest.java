package dev.quorate.harness.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares code with a model where that begins, and where it ends. */
class EdgesOfAModelTest {
    private static final Path RELAY = Path.of("src/test/resources/specs/relay");
    private static final String INITIAL = "nodes = [n \\in Node |-> InitialNode]";
    private static final String NUMBERED =
            "\\E k \\in %s : nodes = [n \\in Node |-> [InitialNode EXCEPT !.number = k]]";

    @TempDir
    private Path folder;

    @Test
    void anEventWhoseStepsAllLeaveTheBoundsIsComparedToo() throws IOException {
        ConformanceReport report = compare(new RelayBinding.ForgetsOne(), "MaxNumber = 1", "MaxNumber = 0");
        assertEquals("Count", report.divergences().getFirst().label());
    }

    @Test
    void theCodeMayStartInAnyInitialStateOfTheSpec() throws IOException {
        assertTrue(
                compare(new RelayBinding(), INITIAL, NUMBERED.formatted("0..1")).conforms());
        ConformanceReport other = compare(new RelayBinding(), INITIAL, NUMBERED.formatted("{1}"));
        assertEquals(Divergence.Kind.INITIAL, other.divergences().getFirst().kind());
    }

    private ConformanceReport compare(Binding<?, ?, ?> code, String old, String changed) throws IOException {
        Files.createDirectories(folder.resolve("relay/models"));
        for (String file : List.of("Relay.tla", "MCRelay.tla", "models/plain.cfg")) {
            Files.writeString(
                    folder.resolve("relay").resolve(file),
                    Files.readString(RELAY.resolve(file)).replace(old, changed));
        }
        Model model = ModelFile.read(folder.resolve("relay/models/plain.cfg"));
        SpecSteps steps = new Checks(List.of(), TlcOptions.DEFAULT, folder)
                .steps(model, SpecSteps.Kind.PROTOCOL, _ -> {})
                .steps()
                .orElseThrow();
        return new StepChecker(code, model).check(steps);
    }
}
