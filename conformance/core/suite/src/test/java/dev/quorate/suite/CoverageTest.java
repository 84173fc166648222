package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.trace.BranchCoverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the coverage traces of each protocol execute every branch of its Java class. */
class CoverageTest {
    static Stream<String> specs() {
        return Repository.CATALOG.specs().stream()
                .filter(spec -> Binding.of(spec).isPresent());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("specs")
    void theCoverageTracesExecuteEveryBranch(String spec) throws IOException {
        Model model = Repository.model(spec + "/small");
        List<Path> files = Traces.files(Repository.TRACES.coverageOf(model));
        List<String> source = source(model);

        List<Integer> missedByAll = missedBy(model, files);
        List<String> missed = missedByAll.stream()
                .filter(line -> line > endOfConstructors(source))
                .map(line -> line + ": " + source.get(line - 1).strip())
                .toList();
        assertEquals(List.of(), missed, "lines with a branch that no coverage trace executes");
        assertNotEquals(missedByAll, missedBy(model, files.subList(0, 1)), "one trace misses some branches");
    }

    private static List<Integer> missedBy(Model model, List<Path> traces) {
        try (BranchCoverage coverage = new BranchCoverage(
                Binding.of(model.spec()).orElseThrow(), model.configuration().constants())) {
            traces.forEach(file -> coverage.trace(Itf.read(file)));
            return coverage.missedLines();
        }
    }

    private static List<String> source(Model model) throws IOException {
        Class<?> protocol = Binding.of(model.spec())
                .orElseThrow()
                .protocol(model.configuration().constants())
                .getClass();
        return Files.readAllLines(Repository.ROOT
                .resolve("impl/consensus/src/main/java")
                .resolve(protocol.getName().replace('.', '/') + ".java"));
    }

    /** The end of the constructors, which the unit tests of each class cover. */
    private static int endOfConstructors(List<String> source) {
        return source.indexOf("    @Override");
    }
}
