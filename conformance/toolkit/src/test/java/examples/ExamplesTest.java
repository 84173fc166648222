package examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants the bug that the page describes for each example. The example's test must fail as the page says. */
@Tag("long")
class ExamplesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "cache, Cache, CacheTest",
        "lease, LeaseClient, LeaseTest",
        "queue, BoundedQueue, QueueTest",
        "ring, Member, ElectionTest"
    })
    void theTestFindsThePlantedBug(String example, String changed, String test) throws Exception {
        Path sources = Path.of("src/test/java/examples", example);
        List<String> page = Stream.of(
                        Files.readString(Path.of("../../docs/examples.md")).split("\n## ", -1))
                .filter(section -> section.contains(sources + "/"))
                .flatMap(String::lines)
                .toList();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-d", folder.toString(), "-cp"));
        arguments.add(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        try (Stream<Path> files = Files.list(sources)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                String code = Files.readString(file);
                if (file.endsWith(changed + ".java")) {
                    code = planted(code, page);
                }
                // In another package, the class loader does not find the class without the bug.
                code = code.replace("package examples.", "package planted.");
                arguments.add(Files.writeString(folder.resolve(file.getFileName()), code)
                        .toString());
            }
        }
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)),
                example);
        AssertionError failure = assertThrows(AssertionError.class, () -> run("planted." + example + "." + test));
        String promised = text(page.subList(page.lastIndexOf("```"), page.size()), " {4}");
        assertEquals(
                story(example, promised), story(example, failure.getMessage().strip()));
    }

    /** The code with the change that the page shows as a diff. */
    private static String planted(String code, List<String> page) {
        List<String> diff = page.subList(page.indexOf("```diff") + 1, page.lastIndexOf("```"));
        String changed = code.replace(text(diff, "[ -]"), text(diff, "[ +]"));
        assertNotEquals(code, changed, "the page changes code that does not exist");
        return changed;
    }

    /** The lines that begin like this, without the beginning. */
    private static String text(List<String> lines, String beginning) {
        return lines.stream()
                .filter(line -> line.matches(beginning + ".*"))
                .map(line -> line.replaceFirst(beginning, ""))
                .collect(Collectors.joining("\n"));
    }

    /** Runs the only test of a class. */
    private void run(String testClass) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            Class<?> type = loader.loadClass(testClass);
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            for (Method method : type.getDeclaredMethods()) {
                if (method.isAnnotationPresent(Test.class)) {
                    method.setAccessible(true);
                    method.invoke(constructor.newInstance());
                }
            }
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof AssertionError failure) {
                throw failure;
            }
            throw e;
        }
    }

    /** Threads that start at the same time do not always show the bug in the same step, or again. */
    private static String story(String example, String text) {
        return example.equals("queue")
                ? text.replaceAll("(?s)event.*?differs", "differs")
                        .replaceAll("\\s+", " ")
                        .replace("the code is not deterministic: only once, ", "")
                : text;
    }
}
