package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.etcd.Cluster.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each command of {@code etcdctl}. With Quorate, it must print what it prints with etcd. */
@Tag("full")
class EtcdctlTest {
    /** Commands that run until somebody ends them. */
    private static final List<String> ENDLESS = List.of("watch", "elect", "make-mirror");

    @TempDir
    Path folder;

    /** Commands for a shell, one after the other on the same three servers. */
    private static final List<String> COMMANDS = List.of(
            "put greeting hello",
            "put greeting hi --prev-kv",
            "put greeting --ignore-value --lease=0",
            "get greeting",
            "get greeting --rev=2",
            "get greeting --write-out=json",
            "get --prefix '' --keys-only",
            "del missing",
            "del greeting --prev-kv",
            "txn <<< $'version(\"key\") = \"0\"\\n\\nput key new\\n\\nget key\\n\\n'",
            "txn <<< $'version(\"key\") = \"0\"\\n\\nput key new\\n\\nget key\\n\\n'",
            "compaction 4",
            "get greeting --rev=2",
            "watch greeting --rev=4 --prev-kv",
            "watch greeting --rev=2",
            "lease grant 100 | tee lease",
            "put temporary x --lease=$(cut -d ' ' -f 2 lease)",
            "lease timetolive $(cut -d ' ' -f 2 lease) --keys",
            "lease keep-alive $(cut -d ' ' -f 2 lease) --once",
            "lease list",
            "lease revoke $(cut -d ' ' -f 2 lease)",
            "get temporary",
            "lock mutex echo locked",
            "elect election candidate",
            "make-mirror --prefix=key --dest-prefix=copy ${ETCDCTL_ENDPOINTS%%,*}",
            "get copy",
            "endpoint health",
            "endpoint status | tee status",
            "endpoint hashkv",
            "alarm list",
            "alarm disarm",
            "defrag",
            "snapshot save snapshot",
            "snapshot status snapshot",
            "snapshot restore snapshot --data-dir=restored",
            "member list",
            "member update $(head -1 status | cut -d , -f 2) --peer-urls=http://127.0.0.1:1",
            "member add another --peer-urls=http://127.0.0.1:2 --learner",
            "member promote $(etcdctl member list | grep unstarted | cut -d , -f 1)",
            "move-leader $(grep 'false, false' status | head -1 | cut -d , -f 2)",
            "role add reader",
            "role grant-permission reader read key",
            "role get reader",
            "role revoke-permission reader key",
            "role list",
            "user add root:secret",
            "user passwd root --interactive=false <<< other",
            "user grant-role root root",
            "user get root",
            "user list",
            "auth enable",
            "get key --user=root:other",
            "auth disable --user=root:other",
            "user revoke-role root reader",
            "user delete root",
            "role delete reader",
            "member remove $(tail -1 status | cut -d , -f 2)");

    /** What differs from one run to the next, or from one cluster to the other. */
    private static final List<Map.Entry<String, String>> CHANGING = List.of(
            Map.entry("(?m)^\\{\"level\".*\n", ""),
            Map.entry("127\\.0\\.0\\.1:\\d+", "ADDRESS"),
            Map.entry("\\b[0-9a-f]{13,16}\\b", "ID"),
            // etcdctl fills up a short number with spaces.
            Map.entry("(Member|cluster) +ID", "$1 ID"),
            Map.entry("\"(cluster_id|member_id|raft_term)\":\\d+", "$1"),
            Map.entry("took = .*", "TIME"),
            Map.entry("remaining\\(\\d+s\\)", "TIME"),
            Map.entry("started, \\w+", "started, NAME"),
            Map.entry("[\\d.]+, [\\d.]+ .?B, (true|false), false, \\d+, \\d+, \\d+", "STATUS"),
            Map.entry("(?m)^ADDRESS, \\d+$", "ADDRESS, HASH"),
            Map.entry("(?m)^[0-9a-f]+, (\\d+, \\d+), [\\d.]+ .?B$", "HASH, $1, SIZE"),
            Map.entry("ETCD_INITIAL_CLUSTER=.*", "ETCD_INITIAL_CLUSTER"));

    private static final String USERS = "users have TLS certificates";
    private static final String SNAPSHOT = "the file has Quorate's format";

    /** The commands that do not print the same, and why. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            "snapshot status", SNAPSHOT,
            "snapshot restore", SNAPSHOT,
            "member update", "the server itself knows its address",
            "member add", "a server must run before it can join",
            "member promote", "no learner was added",
            "role ", USERS,
            "user ", USERS,
            "auth enable", USERS);

    @Test
    void commandsPrintWhatTheyPrintWithEtcd() throws IOException, InterruptedException, ExecutionException {
        var _ = Cluster.installed("etcdctl");
        FutureTask<List<String>> quorate = new FutureTask<>(() -> run(Product.QUORATE));
        new Thread(quorate).start();
        List<String> expected = run(Product.ETCD);
        List<String> actual = quorate.get();
        List<String> problems = new ArrayList<>();
        for (int i = 0; i < COMMANDS.size(); i++) {
            String command = COMMANDS.get(i);
            boolean differs = !expected.get(i).equals(actual.get(i));
            if (differs != DIFFERENCES.keySet().stream().anyMatch(command::startsWith)) {
                problems.add("$ etcdctl " + command + "\n" + expected.get(i)
                        + (differs ? "\nbut with Quorate:\n" + actual.get(i) : "\nand the same with Quorate"));
            }
        }
        assertEquals("", String.join("\n\n", problems));
    }

    private List<String> run(Product product) throws IOException, InterruptedException {
        Path place = Files.createTempDirectory(folder, "run");
        try (Cluster cluster = Cluster.start(product, 3, place)) {
            List<String> outputs = new ArrayList<>();
            for (String command : COMMANDS) {
                Path output = place.resolve("output");
                String seconds = ENDLESS.stream().anyMatch(command::startsWith) ? "10" : "60";
                List<String> servers =
                        command.startsWith("snapshot") ? cluster.addresses().subList(0, 1) : cluster.addresses();
                ProcessBuilder shell = new ProcessBuilder("timeout", seconds, "bash", "-c", "etcdctl " + command)
                        .directory(place.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
                shell.environment()
                        .putAll(Map.of(
                                "ETCDCTL_API", "3",
                                "ETCDCTL_COMMAND_TIMEOUT", "50s",
                                "ETCDCTL_DIAL_TIMEOUT", "20s",
                                "ETCDCTL_ENDPOINTS", String.join(",", servers)));
                int status = shell.start().waitFor();
                outputs.add(Files.readString(output) + "status " + status);
            }
            return outputs.stream().map(EtcdctlTest::withoutChanging).toList();
        }
    }

    private static String withoutChanging(String output) {
        String text = output;
        for (Map.Entry<String, String> pattern : CHANGING) {
            text = text.replaceAll(pattern.getKey(), pattern.getValue());
        }
        return text;
    }
}
