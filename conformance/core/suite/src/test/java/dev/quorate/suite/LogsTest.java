package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Checks that the committed logs of each protocol are behaviours of its spec. */
@Tag("long")
class LogsTest {
    @TestFactory
    Stream<DynamicTest> committedLogsAreBehavioursOfTheirSpecs() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (String spec : Repository.CATALOG.specs()) {
            if (Binding.of(spec).isPresent()) {
                try (Stream<Path> files =
                        Files.list(Repository.TRACES.root().resolve(spec).resolve("logs"))) {
                    files.sorted()
                            .forEach(
                                    file -> tests.add(dynamicTest(file.toString(), () -> assertExplained(spec, file))));
                }
            }
        }
        return tests.stream();
    }

    private static void assertExplained(String spec, Path file) {
        Validation validation =
                Validation.of(spec, List.of(file), Repository.CATALOG.library(), TlcOptions.DEFAULT, line -> {});
        assertEquals(Status.OK, validation.status(), () -> String.join("\n", validation.story()));
    }
}
