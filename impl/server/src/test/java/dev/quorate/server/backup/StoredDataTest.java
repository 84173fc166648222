package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.quorate.server.Server;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.turns.Configuration.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data that earlier releases have stored open whole. The README in {@link #STORED} describes them. */
@Timeout(120)
class StoredDataTest {
    private static final Path STORED = Path.of("src/test/resources/stored");

    @TempDir
    Path folder;

    static Stream<String> clusters() {
        return Stream.of("ebc6d982c", "a4669ece", "cda874a0c")
                .flatMap(commit -> Stream.of("-raft", "-multi-paxos", "-zab").map(commit::concat))
                .flatMap(start -> Stream.of("-etcd", "-zookeeper").map(start::concat));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    @Execution(CONCURRENT)
    void dataFoldersOpenWhole(String name) throws IOException {
        unzip(STORED.resolve(name + ".zip"), folder.resolve(name));
        List<String> recorded = Files.readAllLines(STORED.resolve(name + ".txt"));
        String protocol = name.substring(name.indexOf('-') + 1, name.lastIndexOf('-'));
        try (Site site = site(name, protocol, 3).start()) {
            for (int server = 1; server <= 3; server++) {
                assertLines(recorded, contents(site.server(server), name, recorded));
            }
            write(site.server(1));
            List<String> written = contents(site.server(1), name, recorded);
            assertTrue(written.stream().anyMatch(line -> line.matches("(key|znode) /new .*")));
            String changed = ".* /new .*|znode / .*";
            assertLines(without(changed, recorded), without(changed, written));

            List.of(1, 2, 3).forEach(site::stop);
            site.start();
            for (int server = 1; server <= 3; server++) {
                assertLines(written, contents(site.server(server), name, recorded));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ebc6d982c-raft-etcd.backup",
                "ebc6d982c-raft-etcd.etcdctl",
                "a4669ece-raft-etcd.backup",
                "a4669ece-raft-zookeeper.backup",
                "cda874a0c-raft-etcd.backup",
                "cda874a0c-raft-zookeeper.backup"
            })
    void backupsAreRestoredWhole(String file) throws IOException {
        String name = file.substring(0, file.indexOf('.'));
        List<String> recorded = Files.readAllLines(STORED.resolve(name + ".txt"));
        // A restore drops the history, and ends the sessions. Only the znodes "live" have ephemeral children.
        String changed = "(revision|member) .*|znode /\\w+/live .*";
        List<String> expected = without(changed + "|znode /\\w+/live/.*", recorded);
        expected.replaceAll(line -> line.replaceFirst("^(session .*) lives$", "$1 has ended"));
        if (name.startsWith("ebc6d982c")) {
            // Format 1 has only the lease of each key.
            expected = without("lease .* keys=\\[]", expected);
            expected.replaceAll(line -> line.replaceFirst(" ttl=\\d+", " ttl=60"));
        }
        String restored = "restored-" + name;
        try (Site site = site(restored, "raft", 1)) {
            // A restore leaves a note beside its source.
            site.restore(0, Files.copy(STORED.resolve(file), folder.resolve(file)), "--bump-revision", 1000);
            assertLines(expected, without(changed, contents(site.start().server(1), restored, recorded)));
        }
    }

    private Site site(String name, String protocol, int size) throws IOException {
        Site site = new Site(folder, name, protocol, size);
        return name.endsWith("zookeeper") ? site.withTree() : site;
    }

    /** @param recorded has the passwords of the sessions */
    private static List<String> contents(Server server, String cluster, List<String> recorded) throws IOException {
        List<String> lines =
                server.etcdAddress().isPresent() ? Contents.ofEtcd(port(server)) : Contents.ofZooKeeper(port(server));
        for (String line : recorded) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("session")) {
                lines.add(Contents.ofSession(port(server), words[1], words[2]));
            }
        }
        try (AdminClient admin =
                AdminClient.open(List.of(server.address()), cluster, Optional.empty(), Site.PATIENCE)) {
            admin.members().members().stream()
                    .filter(member -> member.role() != Role.REMOVED)
                    .map(member -> ("member " + member.id() + " " + member.role()).toLowerCase(Locale.ROOT))
                    .forEach(lines::add);
        }
        return lines;
    }

    private static void write(Server server) throws IOException {
        if (server.etcdAddress().isPresent()) {
            Contents.put(port(server), "/new");
        } else {
            Contents.create(port(server), "/new");
        }
    }

    private static int port(Server server) {
        return server.etcdAddress().or(server::zooKeeperAddress).orElseThrow().getPort();
    }

    private static List<String> without(String regex, List<String> lines) {
        return new ArrayList<>(
                lines.stream().filter(line -> !line.matches(regex)).toList());
    }

    private static void assertLines(List<String> expected, List<String> found) {
        assertEquals(List.of(), Contents.missing("", expected, found), "these lines are missing");
        assertEquals(List.of(), Contents.missing("", found, expected), "these lines are too many");
    }

    private static void unzip(Path archive, Path target) throws IOException {
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = target.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
    }
}
