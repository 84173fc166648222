package dev.quorate.mutants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.suite.cli.Quorate;
import dev.quorate.suite.cli.Run;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Maven and PIT in a clone that has only one class. In ours, they would replace classes that other tests use. */
@Tag("full")
class TestedCodeTest {
    @SuppressWarnings("InlineFormatString")
    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>%s<relativePath>../..</relativePath></parent>
              <artifactId>tiny</artifactId>
              <profiles><profile>
                <id>mutants-tiny</id>
                <build><plugins><plugin>
                  <groupId>org.pitest</groupId>
                  <artifactId>pitest-maven</artifactId>
                  <configuration>
                    <targetClasses>tiny.${mutants.classes}</targetClasses>
                    <targetTests>tiny.*</targetTests>
                  </configuration>
                  <executions><execution>
                    <phase>process-test-classes</phase>
                    <goals><goal>mutationCoverage</goal></goals>
                  </execution></executions>
                </plugin></plugins></build>
              </profile></profiles>
            </project>
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void writeTheClone() throws IOException {
        String pom = Files.readString(Repository.ROOT.resolve("pom.xml"));
        write("pom.xml", pom.replaceFirst("(?s)<module>.*?</modules>", "<module>conformance/tiny</module></modules>"));
        write(".mvn/maven.config", "-P!lint");
        write(
                "conformance/tiny/pom.xml",
                MODULE.formatted(pom.substring(pom.indexOf("<groupId>"), pom.indexOf("<packaging>"))));
        write("conformance/tiny/tested-code", "conformance/tiny/src/main/java/tiny");
        write(
                "conformance/tiny/src/main/java/tiny/Sign.java",
                "package tiny; class Sign { static boolean isPositive(int n) { return n > 0; } }");
        write("specs/none/None.tla", "---- MODULE None ----\n====\n");
        write("specs/none/models/small.cfg", "\\* @module None\n\\* @expect verified\n");
        write("specs/mutants.yaml", "tiny: {code: {}}");
    }

    private void write(String file, String text) {
        AtomicFile.write(home.resolve(file), text);
    }

    private void writeTest(String body) {
        write(
                "conformance/tiny/src/test/java/tiny/SignTest.java",
                "package tiny; class SignTest { @org.junit.jupiter.api.Test void test() throws Exception { %s } }"
                        .formatted(body));
    }

    private Run mutants() {
        return Run.of(
                arguments -> {
                    System.setProperty("quorate.home", home.toString());
                    return Quorate.run(arguments);
                },
                "mutants");
    }

    @Test
    void aMutantAtABoundaryThatNoTestTriesSurvives() {
        writeTest("org.junit.jupiter.api.Assertions.assertTrue(Sign.isPositive(1) && !Sign.isPositive(-1));");
        mutants().assertEnds(1, "1 survive  FAILED", "Sign.java:1: Sign.isPositive: changed conditional boundary");
    }

    @Test
    void aTestThatDoesNotCompileIsBadInput() {
        writeTest("no Java");
        mutants().assertEnds(2, "Maven has failed");
    }

    @Test
    void codeThatNobodyHasMeasuredIsLeftOut() {
        write("specs/mutants.yaml", "other: {code: {}}");
        mutants().assertEnds(2, "nobody has measured these mutants yet");
    }

    @Test
    void anInterruptEndsMaven() {
        writeTest("Thread.sleep(Long.MAX_VALUE);");
        List<ProcessHandle> before = ProcessHandle.current().children().toList();
        List<ProcessHandle> maven = new ArrayList<>();
        Consumer<String> interrupt = line -> {
            ProcessHandle.current()
                    .children()
                    .filter(child -> !before.contains(child))
                    .forEach(maven::add);
            Thread.currentThread().interrupt();
        };
        TestedCode code = TestedCode.of("tiny", home).orElseThrow();

        assertThrows(
                IllegalStateException.class,
                () -> code.mutate("tiny", home, home.resolve("log"), new Explanations(Map.of()), interrupt));

        assertTrue(Thread.interrupted());
        assertEquals(1, maven.size());
        Await.until(
                "Maven has ended", Duration.ofMinutes(2), () -> !maven.get(0).isAlive());
    }
}
