package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.junit.QuorateCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeperMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Types commands into zkCli, as a person would. */
@Tag("full")
class ZkCliTest {
    private static final int SECONDS = 60;

    @RegisterExtension
    final QuorateCluster cluster = QuorateCluster.zooKeeper(1);

    @TempDir
    Path folder;

    /** A command, and a part of what it prints. */
    private record Step(String command, String answer) {}

    @Test
    void commandsPrintWhatAPersonExpects() throws IOException, InterruptedException {
        List<Step> steps = steps(cluster.connectString());
        String output = type(cluster.connectString(), steps);
        int position = 0;
        for (Step step : steps) {
            int found = output.indexOf(step.answer(), position);
            assertTrue(found >= 0, step + " is not what zkCli printed:\n" + output);
            position = found + step.answer().length();
        }
    }

    private static List<Step> steps(String server) {
        return List.of(
                new Step("create /app first", "Created /app"),
                new Step("get /app", "first"),
                new Step("set /app second", ""),
                new Step("get -s /app", "dataVersion = 1"),
                new Step("create -s /app/job-", "Created /app/job-0000000000"),
                new Step("create -e /app/worker 127.0.0.1", "Created /app/worker"),
                new Step("ls /app", "[job-0000000000, worker]"),
                new Step("getEphemerals /app", "[/app/worker]"),
                new Step("getAllChildrenNumber /app", "2"),
                new Step("setquota -n 5 /app", ""),
                new Step("listquota /app", "Output stat for /app count=3,bytes=15"),
                new Step("delete /app", "Node not empty: /app"),
                new Step("setAcl /app world:anyone:r", ""),
                new Step("set /app third", "Insufficient permission : /app"),
                new Step("config", "participant;" + server),
                new Step("get /missing", "Node does not exist: /missing"));
    }

    private String type(String server, List<Step> steps) throws IOException, InterruptedException {
        Path input = folder.resolve("input");
        Path output = folder.resolve("output");
        Files.writeString(input, steps.stream().map(Step::command).collect(Collectors.joining("\n", "", "\nquit\n")));
        Process client = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ZooKeeperMain.class.getName(),
                        "-server",
                        server)
                .redirectInput(input.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(client.waitFor(SECONDS, TimeUnit.SECONDS), "zkCli did not end");
        } finally {
            client.destroyForcibly();
        }
        return Files.readString(output);
    }
}
