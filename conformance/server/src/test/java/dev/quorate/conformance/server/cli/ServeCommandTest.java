package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Folders;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.core.NodeId;
import dev.quorate.server.Server;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.net.Addresses;
import dev.quorate.suite.cli.Run;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code quorate serve} refuses, and what {@code quorate client} says of what it was asked for. */
@Timeout(300)
class ServeCommandTest {
    private static final String THREE = "1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103";

    @TempDir
    private Path folder;

    @Test
    void aServerThatIsNotToldEnoughSaysWhatItNeeds() {
        Run.of(ServerCommands::run, "serve").assertEnds(2, "a server needs --id, --cluster and --data");
        Run.of(ServerCommands::run, "serve", "--id", "1", "--cluster", THREE)
                .assertEnds(2, "a server needs --id, --cluster and --data");
        Run.of(ServerCommands::run, "serve", "--local", "3", "--id", "1").assertEnds(2, "cannot be combined with --id");
    }

    @Test
    void aListOfServersThatIsNoneIsRefused() {
        refused("1", "127.0.0.1:7101", "invalid server \"127.0.0.1:7101\"; expected ID=HOST:PORT");
        refused("1", "1=127.0.0.1", "\"127.0.0.1\": expected HOST:PORT");
        refused("1", "1=127.0.0.1:x", "\"127.0.0.1:x\": expected HOST:PORT");
        refused("1", "1=127.0.0.1:70000", "a port from 1 to 65535");
        refused("1", THREE + ",", "invalid server \"\"");
        refused("1", "1=127.0.0.1:1,1=127.0.0.1:2", "two servers have the id 1");
        refused("1", "1=127.0.0.1:1,2=127.0.0.1:1", "two servers have the address 127.0.0.1:1");
        refused("4", THREE, "not in --cluster, whose servers are 1, 2, 3");
        refused("", THREE, "not in --cluster");
    }

    private void refused(String id, String cluster, String message) {
        Run.of(
                        ServerCommands::run,
                        "serve",
                        "--id",
                        id,
                        "--cluster",
                        cluster,
                        "--data",
                        folder.resolve("d").toString())
                .assertEnds(2, message);
    }

    @Test
    void whatIsNoProtocolNoPortAndNoFileIsRefused() {
        String data = folder.resolve("d").toString();
        Run.of(ServerCommands::run, "serve", "--id", "1", "--cluster", THREE, "--data", data, "--protocol", "paxus")
                .assertEnds(2, "--protocol paxus: expected one of");
        Run.of(ServerCommands::run, "serve", "--id", "1", "--cluster", THREE, "--data", data, "--http", "0")
                .assertEnds(2, "--http 0: expected 1 to 65535");
        Run.of(ServerCommands::run, "serve", "--id", "1", "--cluster", THREE, "--data", data, "--tls-ca", "ca.pem")
                .assertEnds(2, "TLS needs all three");
        Run.of(ServerCommands::run, "serve", "--id", "1", "--cluster", THREE, "--data", data, "--bind", "no such host")
                .assertEnds(2, "unknown host");
        Run.of(ServerCommands::run, "serve", "--local", "0").assertEnds(2, "--local 0: expected 1 to 9");
    }

    @Test
    void aFolderOfAnotherServerOrAPortThatIsTakenIsRefused() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(taken.getLocalPort());
            Run.of(
                            ServerCommands::run,
                            "serve",
                            "--id",
                            "1",
                            "--cluster",
                            "1=127.0.0.1:" + port,
                            "--data",
                            folder.toString() + "/a")
                    .assertEnds(2, "cannot listen on");
            Run.of(
                            ServerCommands::run,
                            "serve",
                            "--id",
                            "2",
                            "--cluster",
                            "2=127.0.0.1:" + port,
                            "--data",
                            folder.toString() + "/a")
                    .assertEnds(2, "belongs to node 1");
            Run.of(ServerCommands::run, "serve", "--local", "1", "--port", port, "--data", folder.toString() + "/b")
                    .assertEnds(2, "port " + port + " is not available");
        }
        Files.createDirectories(folder.resolve("c/1"));
        Path file = Files.writeString(folder.resolve("file"), "x");
        Run.of(
                        ServerCommands::run,
                        "serve",
                        "--local",
                        "1",
                        "--port",
                        String.valueOf(free()),
                        "--data",
                        file.toString())
                .assertEnds(2, "this is a file, not a folder");
        Run.of(
                        ServerCommands::run,
                        "serve",
                        "--local",
                        "2",
                        "--port",
                        String.valueOf(free()),
                        "--data",
                        folder.toString() + "/c")
                .assertEnds(2, "contains a cluster of 1, not of 2");
    }

    /** Other servers may have been added by hand, and still have the data. */
    @Tag("long")
    @Test
    void aLocalClusterIsFoundedOnce() throws IOException {
        Path data = folder.resolve("data");
        List<Integer> ports = Ports.free(3);
        List<String> serve = List.of(
                "serve",
                "--local=1",
                "--data=" + data,
                "--port=" + ports.get(0),
                "--etcd=" + ports.get(1),
                "--http=" + ports.get(2));
        List<String> command = ChildProcess.java(
                ChildProcess.SHORT_LIVED, System.getProperty("java.class.path"), ServerCommands.class.getName(), serve);
        for (String expected : List.of("server 1 is the leader", "now all its data folders are empty")) {
            try (ChildProcess cluster = new ChildProcess("local", command, folder.resolve("log"))) {
                cluster.start();
                Await.until(
                        expected,
                        Duration.ofMinutes(2),
                        () -> cluster.printed().toString().contains(expected));
                cluster.pid().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroy);
                Await.until("it has stopped its server", () -> !cluster.isRunning());
            }
            Folders.delete(data.resolve("1"));
        }
    }

    @Tag("full")
    @Test
    void theServersOfALocalClusterGetItsOptions() throws IOException {
        List<Integer> ports = Ports.free(3);
        List<String> serve = List.of(
                "serve",
                "--local=1",
                "--name=mine",
                "--data=" + folder.resolve("data"),
                "--port=" + ports.get(0),
                "--etcd=" + ports.get(1),
                "--http=" + ports.get(2));
        List<String> command = ChildProcess.java(
                ChildProcess.SHORT_LIVED, System.getProperty("java.class.path"), ServerCommands.class.getName(), serve);
        try (ChildProcess cluster = new ChildProcess("local", command, folder.resolve("log"))) {
            cluster.start();
            Await.until(
                    "it has a leader",
                    Duration.ofMinutes(2),
                    () -> cluster.printed().toString().contains("admin status --name mine --cluster"));
            Run status = Run.of(
                    ServerCommands::run,
                    "admin",
                    "status",
                    "--name=mine",
                    "--timeout=2m",
                    "--cluster=127.0.0.1:" + ports.get(0));
            cluster.pid().flatMap(ProcessHandle::of).ifPresent(ProcessHandle::destroy);
            Await.until("it has stopped its server", () -> !cluster.isRunning());
            status.assertEnds(0, "server 1  leader");
        }
    }

    @Test
    void theLastFolderOfALocalClusterIsNoClusterOfOne() throws IOException {
        Files.createDirectories(folder.resolve("3"));
        Run.of(
                        ServerCommands::run,
                        "serve",
                        "--local",
                        "2",
                        "--port",
                        String.valueOf(free()),
                        "--data",
                        folder.toString())
                .assertEnds(2, "contains a cluster of 3, not of 2");
    }

    /** The script {@code quorate} hides a failure of this run. Commands would only start more slowly. */
    @Tag("long")
    @Test
    void theTrainingRunSucceeds() {
        List<String> command = ChildProcess.java(
                List.of("-XX:TieredStopAtLevel=1"),
                System.getProperty("java.class.path"),
                "dev.quorate.server.cli.TrainingRun",
                List.of(folder.resolve("data").toString()));
        assertTrue(ChildProcess.succeeds(command.toArray(String[]::new)));
    }

    /** A port that listens on all addresses would answer at 127.0.0.2. */
    @Tag("long")
    @Test
    @EnabledOnOs(OS.LINUX)
    void byDefaultAllPortsAreForThisMachineOnly() throws IOException {
        try (Processes cluster = Processes.start(
                QuorateProgram.of("raft", "--etcd").withHttp().withJvm(server -> ChildProcess.SHORT_LIVED),
                1,
                folder)) {
            LocalServer server = cluster.server(0);
            for (int port : List.of(server.peerPort(), server.clientPort(), server.httpPort())) {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                assertThrows(
                        ConnectException.class,
                        () -> new Socket(InetAddress.getAllByName("127.0.0.2")[0], port).close(),
                        "port " + port);
            }
        }
    }

    private static int free() throws IOException {
        return Ports.free(6).get(0);
    }

    @Test
    void aClientSaysWhatCameOfIt() throws IOException {
        NodeId one = new NodeId("1");
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), free());
        InputStream in = System.in;
        try (Server server = Server.start(
                        ServerConfig.of(one, Map.of(one, address), folder.resolve("data"), "raft", address))
                .found()) {
            String at = Addresses.text(server.etcdAddress().orElseThrow());
            client(at, "put", "k", "v").assertEnds(0, "OK\n");
            client(at, "put", "k", "w", "--prev-kv").assertEnds(0, "OK\nk\nv\n");
            client(at, "get", "k").assertEnds(0, "k\nw\n");
            client(at, "get", "k", "--rev", "2", "--print-value-only").assertEnds(0, "v\n");
            client(at, "get", "k", "--consistency", "s").assertEnds(0, "k\nw\n");
            client(at, "get", "k", "--rev", "99").assertEnds(1, "future revision");
            client(at, "put", "k2", "x").assertEnds(0, "OK");
            client(at, "get", "", "--prefix").assertEnds(0, "k\nw\nk2\nx\n");
            client(at, "get", "k", "l", "--limit", "1").assertEnds(0, "k\nw\n");
            client(at, "get", "k2", "--from-key").assertEnds(0, "k2\nx\n");
            client(at, "get", "k", "l", "--prefix").assertEnds(2, "at most one of END, --prefix and --from-key");
            client(at, "watch", "k", "--rev", "1", "--count", "2").assertEnds(0, "PUT\nk\nv\nPUT\nk\nw\n");
            withClosedOutput(at, "get").assertEnds(3, "cannot write the answer");
            withClosedOutput(at, "watch").assertEnds(3, "cannot write the answer");
            System.setIn(new ByteArrayInputStream("text".getBytes(StandardCharsets.UTF_8)));
            client(at, "put", "input").assertEnds(0, "OK");
            client(at, "get", "input").assertEnds(0, "input\ntext\n");
            client(at, "del", "k", "--prefix").assertEnds(0, "2\n");
            client(at, "compaction", "4").assertEnds(0, "compacted revision 4");
            client(at, "watch", "k", "--rev", "1").assertEnds(1, "before revision 4 are forgotten");
            client(at, "compaction").assertEnds(0, "compacted revision 6");
            client(at, "put", "at", "@@x").assertEnds(0, "OK");
            client(at, "get", "at").assertEnds(0, "@@x");
            client(at, "put", "\uFFFD", "x").assertEnds(2, "no text in this locale");
            client(at, "put").assertEnds(2, "Missing required parameter: 'KEY'");
            member(Addresses.text(server.address()), "status").assertEnds(0, "server 1  leader");
            member(Addresses.text(server.address()), "transfer", "9")
                    .assertEnds(2, "unknown server 9; the cluster's servers are 1");
        } finally {
            System.setIn(in);
        }
    }

    @Tag("long")
    @Test
    void aClientWithoutAServerSaysThatThereIsNoAnswer() throws IOException {
        String nobody = "127.0.0.1:" + free();
        client(nobody, "--timeout", "1s", "get", "k").assertEnds(3, "no answer within 1 s: cannot connect to");
        client(nobody, "--timeout", "1s", "watch", "k").assertEnds(3, "no answer within 1 s: cannot connect to");
        member(nobody, "status").assertEnds(3, "no leader");
        client("nowhere", "get", "k").assertEnds(2, "expected HOST:PORT");
        client(nobody, "--timeout", "0s", "get", "k").assertEnds(2, "expected a time above 0");
        client(nobody, "--timeout", "soon", "get", "k").assertEnds(2, "expected a time");
    }

    private static Run client(String cluster, String... arguments) {
        return run("client", "--endpoints", cluster, arguments);
    }

    private static Run withClosedOutput(String cluster, String command) {
        return Run.of(_ -> {
            PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
            closed.close();
            System.setOut(closed);
            return ServerCommands.run("client", command, "k", "--rev", "2", "--endpoints", cluster);
        });
    }

    private static Run member(String cluster, String... arguments) {
        return run("admin", "--cluster", cluster, arguments);
    }

    private static Run run(String command, String option, String servers, String... arguments) {
        String[] all = new String[arguments.length + 3];
        all[0] = command;
        all[all.length - 2] = option;
        all[all.length - 1] = servers;
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return Run.of(ServerCommands::run, all);
    }
}
