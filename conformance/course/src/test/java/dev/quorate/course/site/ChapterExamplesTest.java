package dev.quorate.course.site;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.suite.cli.PageExamplesTest;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs the commands of the chapters, and compares their quotations with the files. */
class ChapterExamplesTest extends PageExamplesTest {

    private static final Path COURSE = Repository.ROOT.resolve("conformance/course/chapters");

    /** Its commands need a cluster; {@code CourseClusterTest} runs them. */
    private static final Path WITH_CLUSTER = COURSE.resolve("09-zookeeper-and-etcd.md");

    @Override
    protected Stream<Path> pages() {
        return Catalog.list(COURSE).stream().filter(file -> file.toString().endsWith(".md"));
    }

    @Override
    protected boolean isRun(Path page) {
        return !page.equals(WITH_CLUSTER);
    }

    @Tag("full")
    @TestFactory
    @Override
    protected Stream<DynamicTest> soDoTheSlowCommands() {
        return super.soDoTheSlowCommands();
    }
}
