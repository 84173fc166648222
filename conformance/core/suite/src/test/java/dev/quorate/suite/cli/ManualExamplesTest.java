package dev.quorate.suite.cli;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the commands of the manual, and compares its quotations with the files. */
class ManualExamplesTest extends PageExamplesTest {

    /** The other pages need a part, a cluster or a changed protocol. */
    private static final List<String> RUN =
            List.of("evidence.md", "logs.md", "model-checking.md", "protocols.md", "scenarios.md");

    @Override
    protected Stream<Path> pages() {
        return Catalog.list(Repository.ROOT.resolve("docs")).stream();
    }

    @Override
    protected boolean isRun(Path page) {
        return RUN.stream().anyMatch(page::endsWith);
    }

    @Tag("full")
    @TestFactory
    @Override
    protected Stream<DynamicTest> soDoTheSlowCommands() {
        return super.soDoTheSlowCommands();
    }
}
