package dev.quorate.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Creates the Javadoc that is published with our libraries, and compiles its examples. */
@Tag("long")
class JavadocTest {
    @TempDir
    private Path folder;

    private static Path sources(String module) {
        return Path.of("..", module, "src/main/java");
    }

    private static List<String> examples(String module, String file) throws IOException {
        return Pattern.compile("<pre>\\{@code\\n(.*?)}</pre>", Pattern.DOTALL)
                .matcher(Files.readString(sources(module).resolve("dev/quorate").resolve(file)))
                .results()
                .map(example -> example.group(1).replaceAll("(?m)^ *\\* ?", ""))
                .toList();
    }

    @Test
    void itsExamplesCompile() throws IOException {
        List<String> ofSpec = examples("toolkit", "toolkit/driver/Spec.java");
        assertEquals(2, ofSpec.size());
        Path source = Files.writeString(folder.resolve("Examples.java"), """
                import dev.quorate.toolkit.Quorate;
                import dev.quorate.harness.binding.Binding;
                import dev.quorate.raft.*;
                import java.util.Set;
                import org.junit.jupiter.api.Test;

                class Examples {
                    %s
                    %s
                    static class TwoPhase {
                        %s
                    }
                    static class RaftBinding extends Binding<Node, Event, Message> {
                        RaftBinding() {
                            %s
                        }
                    }
                }
                """.formatted(
                        examples("toolkit", "toolkit/Quorate.java").get(0),
                        ofSpec.get(0),
                        ofSpec.get(1).replace("…", ""),
                        examples("core/harness", "harness/binding/Binding.java").get(0)));
        runTool("javac", List.of("-d", folder.toString(), "-cp", classPath(), source.toString()));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "toolkit, toolkit/Quorate",
        "judge, judge/Judge",
        "core/checker, checker/value/Value",
        "core/harness, harness/binding/Binding"
    })
    void itHasNoWarnings(String module, String page) throws IOException {
        Matcher published =
                Pattern.compile("<javadoc.files>([^<]*)").matcher(Files.readString(Path.of("..", module, "pom.xml")));
        assertTrue(published.find());
        List<String> arguments = new ArrayList<>(List.of("-quiet", "-Xdoclint:all,-missing", "-Werror"));
        arguments.addAll(
                List.of("-d", folder.toString(), "-sourcepath", sources(module).toString(), "-cp"));
        arguments.add(classPath());
        for (String pattern : published.group(1).strip().split(",", -1)) {
            Path files = sources(module).resolve(pattern);
            try (DirectoryStream<Path> sources = Files.newDirectoryStream(
                    files.getParent(), files.getFileName().toString())) {
                sources.forEach(source -> arguments.add(source.toString()));
            }
        }
        runTool("javadoc", arguments);
        assertTrue(Files.exists(folder.resolve("dev/quorate/" + page + ".html")));
    }

    private static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    private static void runTool(String tool, List<String> arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(output, true, UTF_8);
        int status = ToolProvider.findFirst(tool).orElseThrow().run(printed, printed, arguments.toArray(String[]::new));
        assertEquals(0, status, () -> output.toString(UTF_8));
    }
}
