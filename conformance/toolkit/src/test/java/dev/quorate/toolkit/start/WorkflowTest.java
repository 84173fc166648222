package dev.quorate.toolkit.start;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the workflow that {@code init} writes, with our action. Each job begins with an empty home folder. */
@Tag("full")
class WorkflowTest {
    /**
     * Of this machine, a job gets Maven's settings, which may name a mirror. It also gets Maven itself, in the place to
     * which the wrapper would download it.
     */
    private static final String NEW_MACHINE = """
            mkdir -p action work home/.m2 "$(dirname "home/.m2/wrapper/dists/$2")"
            tar -C "$1" --exclude=target --exclude=.git -cf - . | tar -C action -xf -
            [[ ! -f $3/.m2/settings.xml ]] || ln -s "$3/.m2/settings.xml" home/.m2
            ln -s "$(mvn -B -v | sed -n 's/^Maven home: //p')" "home/.m2/wrapper/dists/$2"
            """;

    private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (.*?) }}");

    private final SequencedMap<String, Path> caches = new LinkedHashMap<>();

    @TempDir
    private Path folder;

    @Test
    void theSecondRunBuildsNothingAndPlantedBugsFail() throws Exception {
        Path project = folder.resolve("lock");
        StarterProject.create(project, Optional.empty(), System.out);

        new Job("cold").run(project).assertPassed("Building Quorate", "1 of 1 models", "follows Lock.tla");

        Job warm = new Job("warm").run(project);
        warm.assertPassed("unchanged since", "follows Lock.tla");
        assertFalse(
                warm.log.toString().matches("(?s).*(Building Quorate|: building|Downloading).*"), warm.log::toString);

        replace(project.resolve("src/main/java/lock/Lock.java"), "client.equals(queue.peek())", "!queue.isEmpty()");
        new Job("bug-in-code").run(project).assertFailed("mvn", "does not follow Lock.tla");

        replace(project.resolve("specs/Lock.tla"), "queue # <<>>", "Len(queue) = 1");
        new Job("bug-in-spec").run(project).assertFailed("quorate check", "deadlock");
    }

    private static void replace(Path file, String right, String wrong) throws IOException {
        Files.writeString(file, Files.readString(file).replace(right, wrong));
    }

    /** Does what GitHub's runner would do with these steps. It imitates other people's actions. */
    private final class Job {
        private final Path machine;
        private final Map<String, String> environment = new HashMap<>();
        private final Map<String, String> context = new HashMap<>();
        private final List<JsonNode> cacheSteps = new ArrayList<>();
        private final StringBuilder log = new StringBuilder();
        private Optional<String> failed = Optional.empty();

        Job(String name) throws Exception {
            machine = Files.createDirectory(folder.resolve(name));
            Path root = Repository.ROOT.toAbsolutePath();
            bash(machine, NEW_MACHINE, root, placeOfMaven(), System.getProperty("user.home"));
            Path home = machine.resolve("home");
            environment.putAll(Map.of(
                    "CI",
                    "true",
                    "HOME",
                    home.toString(),
                    "PATH",
                    System.getenv("PATH"),
                    "MAVEN_OPTS",
                    "-Duser.home=" + home + " -Dmaven.repo.local=" + home + "/.m2/repository",
                    "GITHUB_PATH",
                    machine + "/path",
                    "GITHUB_OUTPUT",
                    machine + "/output"));
            context.putAll(Map.of(
                    "runner.os", "Linux",
                    "github.job", "check",
                    "github.run_id", name,
                    "strategy.job-index", "0",
                    "hashFiles('**/pom.xml')", "same"));
        }

        Job run(Path project) throws Exception {
            long start = System.nanoTime();
            steps(yaml(project.resolve(StarterProject.WORKFLOW)).at("/jobs/check/steps"), project);
            System.out.printf("%s: %d s%n", machine.getFileName(), (System.nanoTime() - start) / 1_000_000_000);
            for (JsonNode step : cacheSteps) {
                String key = expand(step.at("/with/key"));
                if (failed.isEmpty() && !caches.containsKey(key)) {
                    caches.put(key, folder.resolve(key + ".tar"));
                    String paths = step.at("/with/path").asText().replace("~/", "");
                    bash(machine, "tar -C home -cf \"$1\" $2", caches.get(key), paths);
                }
            }
            return this;
        }

        private void steps(JsonNode steps, Path project) throws Exception {
            for (JsonNode step : steps) {
                if (failed.isPresent()) {
                    return;
                }
                String action = step.path("uses").asText().replaceFirst("@.*", "");
                switch (action) {
                    case "" -> command(step);
                    case "actions/checkout" -> bash(machine, "cp -R \"$1/.\" work", project);
                    case "actions/setup-java" -> environment.put("JAVA_HOME", System.getProperty("java.home"));
                    case "actions/cache" -> restore(step);
                    default -> {
                        Path ours = machine.resolve("action").resolve(action.split("/", 3)[2]);
                        environment.put("GITHUB_ACTION_PATH", ours.toString());
                        steps(yaml(ours.resolve("action.yml")).at("/runs/steps"), project);
                    }
                }
            }
        }

        private void restore(JsonNode step) throws Exception {
            cacheSteps.add(step);
            String prefix = expand(step.at("/with/restore-keys"));
            for (String key : caches.sequencedKeySet().reversed()) {
                if (key.startsWith(prefix)) {
                    bash(machine, "tar -C home -xf \"$1\"", caches.get(key));
                    return;
                }
            }
        }

        private void command(JsonNode step) throws Exception {
            Path path = Files.writeString(machine.resolve("path"), "");
            Path output = Files.writeString(machine.resolve("output"), "");
            String script = expand(step.get("run"));
            if (!succeeds(machine.resolve("work"), script)) {
                failed = Optional.of(script);
            }
            for (String line : Files.readAllLines(path)) {
                environment.put("PATH", line + ":" + environment.get("PATH"));
            }
            for (String line : Files.readAllLines(output)) {
                String[] pair = line.split("=", 2);
                context.put("steps." + step.get("id").asText() + ".outputs." + pair[0], pair[1]);
            }
        }

        private String expand(JsonNode text) {
            return EXPRESSION
                    .matcher(text.asText())
                    .replaceAll(found -> Objects.requireNonNull(context.get(found.group(1)), found.group()));
        }

        private void bash(Path place, String script, Object... arguments) throws Exception {
            assertTrue(succeeds(place, script, arguments), log::toString);
        }

        private boolean succeeds(Path place, String script, Object... arguments) throws Exception {
            ProcessBuilder bash = new ProcessBuilder("bash", "-eo", "pipefail", "-c", script, "bash");
            List.of(arguments).forEach(argument -> bash.command().add(argument.toString()));
            bash.environment().keySet().removeAll(List.of("XDG_CACHE_HOME", "MAVEN_USER_HOME", "MVNW_REPOURL"));
            bash.environment().putAll(environment);
            Process process =
                    bash.directory(place.toFile()).redirectErrorStream(true).start();
            process.getOutputStream().close();
            log.append(new String(process.getInputStream().readAllBytes(), UTF_8));
            return process.waitFor() == 0;
        }

        void assertPassed(String... printed) {
            assertEquals(Optional.empty(), failed, log::toString);
            List.of(printed).forEach(text -> assertTrue(log.indexOf(text) >= 0, () -> text + " is not in:\n" + log));
        }

        void assertFailed(String command, String printed) {
            assertTrue(failed.orElse("").startsWith(command) && log.indexOf(printed) >= 0, log::toString);
        }
    }

    private static JsonNode yaml(Path file) throws IOException {
        return new YAMLMapper().readTree(file.toFile());
    }

    /** The wrapper names the folder after the URL and its hash code. */
    private static String placeOfMaven() throws IOException {
        Properties wrapper = new Properties();
        try (var file = Files.newBufferedReader(Repository.ROOT.resolve(".mvn/wrapper/maven-wrapper.properties"))) {
            wrapper.load(file);
        }
        String url = wrapper.getProperty("distributionUrl");
        return url.replaceAll(".*/|-bin\\.zip", "") + "/" + Integer.toHexString(url.hashCode());
    }
}
