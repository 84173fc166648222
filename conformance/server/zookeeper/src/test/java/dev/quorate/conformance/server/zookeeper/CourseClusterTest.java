package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.EtcdProgram;
import dev.quorate.suite.ShownCommand;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeperMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the commands of the course's chapter on ZooKeeper and etcd into two shells, as a reader does. Only the ports differ,
 * because the usual ones may be taken.
 */
class CourseClusterTest {
    private static final Path CHAPTER = Path.of("../../course/chapters/09-zookeeper-and-etcd.md");
    private static final String ZOOKEEPER_HEADING = "## The same in ZooKeeper";
    private static final Pattern COMMAND =
            Pattern.compile("(\\./quorate|etcdctl|kill|zkCli\\.sh|create|ls|get|delete|close|connect)( .*)?");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int SERVERS = 3;
    private static final int ZOOKEEPER_PORT = 2181;

    @TempDir
    Path folder;

    /** It waits for two leases to end. */
    @Tag("full")
    @Test
    void theCommandsForEtcdPrintWhatTheChapterPromises() throws IOException {
        boolean installed = EtcdProgram.installed("etcdctl").isPresent();
        assertTrue(installed || System.getenv("CI") == null, "install the packages in .ci/packages");
        assumeTrue(installed, "needs the program etcdctl");
        List<String> lines = Files.readAllLines(CHAPTER);
        follow(lines.subList(0, lines.indexOf(ZOOKEEPER_HEADING)));
    }

    @Tag("full")
    @Test
    void soDoThoseForZooKeeper() throws IOException {
        List<String> lines = Files.readAllLines(CHAPTER);
        follow(lines.subList(lines.indexOf(ZOOKEEPER_HEADING), lines.size()));
    }

    /** The first command starts the cluster. The others go to the second terminal. */
    private void follow(List<String> lines) throws IOException {
        List<ShownCommand> commands = commands(lines);
        install("quorate", "dev.quorate.server.cli.ServerCommands");
        install("zkCli.sh", ZooKeeperMain.class.getName());
        // Those of the servers, of their clients, and of their pages.
        List<Integer> ports = Ports.free(3 * SERVERS);
        List<Integer> clientPorts = ports.subList(SERVERS, 2 * SERVERS);
        try (Terminal first = new Terminal(folder, "first", clientPorts);
                Terminal second = new Terminal(folder, "second", clientPorts)) {
            ShownCommand serve = commands.get(0);
            first.type(new ShownCommand(serve.command() + " --port " + ports.get(0), serve.promised()));
            Matcher leader = Pattern.compile("kill -9 (\\d+)").matcher(first.printedAfter(0));
            assertTrue(leader.find());
            second.shell.tell("leader=" + leader.group(1));
            commands.subList(1, commands.size()).forEach(second::type);
        }
    }

    private static List<ShownCommand> commands(List<String> lines) {
        List<ShownCommand> commands = ShownCommand.in(lines, COMMAND.asMatchPredicate());
        String withoutQuotations = String.join("\n", lines).replaceAll("(?s)```.*?```", "");
        assertEquals(
                withoutQuotations
                        .lines()
                        .filter(line -> line.startsWith("    "))
                        .count(),
                commands.stream()
                        .mapToLong(shown -> 1 + shown.promised().size())
                        .sum(),
                "a block begins with a command that this test does not know");
        return commands;
    }

    /** Writes a script that runs a class of this test's class path. */
    private void install(String name, String mainClass) throws IOException {
        String java =
                ChildProcess.java(ChildProcess.SHORT_LIVED, System.getProperty("java.class.path"), mainClass, List.of())
                        .stream()
                        .collect(Collectors.joining("' '", "'", "'"));
        Path script = Files.writeString(folder.resolve(name), "#!/bin/sh\nexec " + java + " \"$@\"\n");
        assertTrue(script.toFile().setExecutable(true));
    }

    /** A shell. A program that it starts in the foreground, such as zkCli, reads the lines that follow. */
    private static final class Terminal implements AutoCloseable {
        private final ChildProcess shell;
        private final List<Integer> clientPorts;

        Terminal(Path folder, String name, List<Integer> clientPorts) {
            this.clientPorts = clientPorts;
            shell = new ChildProcess(name, List.of("bash"), folder.resolve(name + ".log"));
            shell.start();
            String endpoints =
                    clientPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
            shell.tell("cd '" + folder + "'; PATH=$PWD:$PATH");
            shell.tell("export QUORATE_ENDPOINTS=" + endpoints + " ETCDCTL_ENDPOINTS=" + endpoints);
        }

        /** Only later output counts. So the test fails if Bob gets a lock before Alice has lost it. */
        void type(ShownCommand shown) {
            int before = shell.printed().size();
            String command = shown.command();
            for (int i = 0; i < SERVERS; i++) {
                command = command.replaceAll(
                        "\\b" + (ZOOKEEPER_PORT + i) + "\\b", clientPorts.get(i).toString());
            }
            shell.tell(command);
            assertTrue(
                    Await.within(
                            TIMEOUT,
                            () -> shown.pattern().matcher(printedAfter(before)).find()),
                    () -> shown + " is not what the terminal shows:\n" + printedAfter(0));
        }

        private String printedAfter(int lines) {
            return shell.printed().stream().skip(lines).collect(Collectors.joining("\n"));
        }

        @Override
        public void close() {
            List<ProcessHandle> started = shell.pid().flatMap(ProcessHandle::of).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            shell.kill();
            shell.close();
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
