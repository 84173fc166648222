package dev.quorate.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher, with a driver and two executors that are processes of their own. Each model states its exact counts. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ClusterTest {
    @TempDir
    Path folder;

    private Process driver;

    private void start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("../../quorate", "check", "--output", folder.toString()));
        command.addAll(List.of(arguments));
        driver = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output.txt").toFile())
                .start();
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output.txt"));
    }

    private String finish(int status) throws IOException, InterruptedException {
        assertEquals(status, driver.waitFor(), output());
        return output();
    }

    private void awaitLevel(String model, int level) throws IOException, InterruptedException {
        File file = folder.resolve("checkpoints/%s/level-%d.json".formatted(model.replace('/', '-'), level))
                .toFile();
        while (!file.exists()) {
            assertTrue(driver.isAlive(), output());
            Thread.sleep(20);
        }
    }

    private static boolean hasArgument(ProcessHandle process, String argument) {
        return Arrays.asList(process.info().arguments().orElse(new String[0])).contains(argument);
    }

    @AfterEach
    void killAll() throws InterruptedException {
        List<ProcessHandle> executors = driver.descendants().toList();
        driver.destroyForcibly().waitFor();
        executors.forEach(ProcessHandle::destroyForcibly);
    }

    @Tag("full")
    @Test
    void aShortSearchSurvivesTheDeathOfAnExecutorAndOfItsDriver() throws IOException, InterruptedException {
        aSearchSurvivesTheDeathOfAnExecutorAndOfItsDriver("raft/small");
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"raft/large", "multi-paxos-complete/large", "zab-complete/large"})
    void aSearchSurvivesTheDeathOfAnExecutorAndOfItsDriver(String model) throws IOException, InterruptedException {
        start(model, "--spark", "local-cluster[2,1,2048]", "--spark-conf", "spark.executor.memory=2g");
        awaitLevel(model, 18);
        List<ProcessHandle> executors = driver.children()
                .filter(child -> hasArgument(child, "--executor-id"))
                .toList();
        assertEquals(2, executors.size());
        executors.get(0).destroyForcibly();
        awaitLevel(model, 22);
        killAll();

        start(model, "--spark", "local-cluster[2,1,2048]", "--spark-conf", "spark.executor.memory=2g");
        assertTrue(finish(0).contains("searched on Spark, continued after level 2"), output());
    }

    @Tag("full")
    @Test
    void executorsThatCannotStartEndTheSearch() throws IOException, InterruptedException {
        start("raft/small", "--spark=local-cluster[2,1,1024]", "--spark-conf=spark.executor.extraJavaOptions=-Xss1k");
        assertTrue(finish(3).contains("the executors keep dying"), output());
    }

    @Tag("soak")
    @Test
    void aModelFinishesWhoseStatesFitNoHeap() throws IOException, InterruptedException {
        start(
                "raft/beyond",
                "--memory=600m",
                "--spark=local-cluster[2,1,600]",
                "--spark-conf=spark.executor.memory=600m");
        assertTrue(finish(0).contains("searched on Spark"), output());
    }
}
