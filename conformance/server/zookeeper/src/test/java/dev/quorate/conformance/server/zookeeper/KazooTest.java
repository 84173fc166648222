package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the tests of kazoo, a client in Python, on a cluster of three servers. Debian has them in its package {@code
 * python3-kazoo}. Without this package, the test is skipped, but not in CI.
 */
@Tag("full")
class KazooTest {
    /** Debian's own Python, which finds Debian's packages. */
    private static final String PYTHON = "/usr/bin/python3";

    private static final int MINUTES = 10;

    /** Three servers use every tenth port, and three ports after each. */
    private static final int PORTS = 24;

    private static final String EVENTLET = "test_eventlet_handler.py";
    private static final String CLIENTS = "(test_client.py or test_gevent_handler.py or test_lock.py)";

    /**
     * Quorate does not have authentication with SASL, servers that only serve reads, and observers. The last cases expect a
     * server back five seconds after its restart, which fails on a busy machine.
     */
    private static final String LEFT_OUT =
            "not sasl_auth and not ReadOnlyMode and not observer and not request_queuing_session";

    @TempDir
    Path folder;

    /** Each part has servers of its own. So they run side by side, because most of these tests wait for a fixed time. */
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest
    @ValueSource(strings = {EVENTLET, CLIENTS, "not " + EVENTLET + " and not " + CLIENTS})
    void kazooWorks(String part) throws IOException, InterruptedException {
        boolean installed = run(List.of(PYTHON, "-c", "import kazoo.tests, mock, objgraph, pytest"), 1) == 0;
        assertTrue(installed || System.getenv("CI") == null, "install python3-kazoo and the packages in .ci/packages");
        assumeTrue(installed, "needs Debian's package python3-kazoo");
        List<String> command = new ArrayList<>(
                List.of(PYTHON, "-m", "pytest", "-p", "start_servers", "-o", "cache_dir=" + folder, "-q"));
        command.addAll(List.of("-k", part + " and " + LEFT_OUT, "--pyargs", "kazoo.tests"));
        if (run(command, MINUTES) != 0) {
            // Many of these tests wait for a fixed time, which can be too short on a busy machine.
            command.add("--last-failed");
            int status = run(command, MINUTES);
            assertEquals(0, status, () -> "some of kazoo's tests have failed twice:\n" + output());
        }
    }

    private int run(List<String> command, int minutes) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        // Kazoo starts our class QuorumPeerMain in place of ZooKeeper's.
        builder.environment()
                .putAll(Map.of(
                        "ZOOKEEPER_CLASSPATH",
                        System.getProperty("java.class.path"),
                        "ZOOKEEPER_VERSION",
                        "3.9.5",
                        "ZOOKEEPER_PORT_OFFSET",
                        String.valueOf(Ports.free(PORTS).get(0)),
                        "PYTHONPATH",
                        Path.of("target/test-classes").toAbsolutePath().toString(),
                        "JDK_JAVA_OPTIONS",
                        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1"));
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(minutes, TimeUnit.MINUTES), () -> "no end after " + minutes + " minutes");
            return process.exitValue();
        } finally {
            process.destroy();
        }
    }

    private String output() {
        try {
            return Files.readString(folder.resolve("output"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
