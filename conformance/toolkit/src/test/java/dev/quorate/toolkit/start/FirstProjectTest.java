package dev.quorate.toolkit.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the first steps on the toolkit's page word for word. They begin in an empty folder, with a local Maven
 * repository that has nothing of Quorate but what the page installs.
 */
@Tag("full")
class FirstProjectTest {
    /** Libraries that the build has fetched already are not fetched again. */
    private static final String PREPARE = """
            mkdir -p home/.m2/repository quorate empty
            cp -al "$JARS/." home/.m2/repository 2> /dev/null || cp -Rf "$JARS/." home/.m2/repository
            rm -rf home/.m2/repository/dev/quorate
            tar -C "$ROOT" --exclude=target --exclude=.git -cf - . | tar -C quorate -xf -
            """;

    private static final Pattern COMMAND = Pattern.compile("(mvn|java|cd|sed) .*");

    @TempDir
    private Path folder;

    private record Step(String command, List<String> promised) {}

    @Test
    void thePageWorksFromAnEmptyFolder() throws IOException, InterruptedException {
        ProcessBuilder preparation = bash(PREPARE, folder);
        preparation.environment().put("ROOT", Repository.ROOT.toAbsolutePath().toString());
        preparation.environment().put("JARS", System.getProperty("localRepository"));
        assertEquals("", output(preparation));

        List<Step> steps = steps(Files.readAllLines(Repository.ROOT.resolve("docs/test-your-code.md")));
        assertEquals(6, steps.size(), steps::toString);
        Path place = folder.resolve("quorate");
        for (Step step : steps) {
            if (step.command.startsWith("java ")) {
                place = folder.resolve("empty");
            } else if (step.command.startsWith("cd ")) {
                place = place.resolve(step.command.substring(3));
                continue;
            }
            ProcessBuilder command = bash(step.command, place);
            Path home = folder.resolve("home");
            command.environment().put("HOME", home.toString());
            command.environment().put("MAVEN_OPTS", "-Duser.home=" + home);
            String printed = output(command);
            String promise = step.promised.stream()
                    .map(line ->
                            Stream.of(line.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                    .collect(Collectors.joining("\n"));
            assertTrue(Pattern.compile(promise).matcher(printed).find(), () -> step + "\nprinted:\n" + printed);
            assertEquals(step.promised.toString().contains("violated"), printed.contains("ERROR"), printed);
        }
    }

    /** The commands of the first section. The lines after a command are what it prints. */
    private static List<Step> steps(List<String> page) {
        List<Step> steps = new ArrayList<>();
        boolean isCode = false;
        for (String line : page.subList(page.indexOf("## Five minutes"), page.indexOf("## Your own code"))) {
            isCode ^= line.startsWith("```");
            if (!isCode && line.startsWith("    ")) {
                if (COMMAND.matcher(line.strip()).matches()) {
                    steps.add(new Step(line.strip(), new ArrayList<>()));
                } else {
                    steps.getLast().promised.add(line.substring(4));
                }
            }
        }
        return steps;
    }

    private static ProcessBuilder bash(String script, Path place) {
        return new ProcessBuilder("bash", "-c", script)
                .directory(place.toFile())
                .redirectErrorStream(true);
    }

    private static String output(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return output;
    }
}
