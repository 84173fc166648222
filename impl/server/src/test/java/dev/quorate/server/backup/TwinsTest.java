package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.Server;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.net.Addresses;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One backup is restored twice, with the same name. */
@Timeout(600)
class TwinsTest {
    @TempDir
    private Path folder;

    private Path backup;

    @BeforeEach
    void save() throws IOException {
        backup = folder.resolve("backup");
        try (Site old = new Site(folder, "old", "raft", 1).start()) {
            old.save(backup);
        }
    }

    private Site twin(String place, int size) throws IOException {
        return new Site(Files.createDirectory(folder.resolve(place)), "new", "raft", size);
    }

    /** A server that has replaced another one is the hard case: the second cluster might have missed that. */
    @Tag("full")
    @Test
    void aServerOfTheFirstClusterCannotDisturbTheSecond() throws IOException, InterruptedException {
        try (Site first = twin("first", 3);
                Site second = twin("second", 3).atTheAddressesOf(first)) {
            first.restore(0, backup);
            second.restore(0, backup);
            first.start().stop(3);
            Site.delete(first.data(3));
            first.start(3);
            Await.until(
                    "it is refused",
                    Site.PATIENCE,
                    () -> first.server(3).trouble().contains("other data"));
            first.admin(0, "replace", "3");
            List.of(1, 2).forEach(first::stop);
            List.of(1, 2).forEach(second::start);

            Await.until(
                    "it is refused",
                    Site.PATIENCE,
                    () -> first.server(3).trouble().contains("another cluster with the same name"));
            // It may have taken over from the servers that stopped. As a leader, it would answer the request itself.
            Await.until(
                    "it does not lead",
                    Site.PATIENCE,
                    () -> !first.server(3).status().leads());
            try (EtcdClient client = second.client(1)) {
                EtcdClient.await(client.put("k", "v"));
                HttpResponse<String> answer =
                        remove(first.server(3), members(client).getMembers(1).getID());
                // One refusal is not final, so it asks all servers in turns, itself too, until its time is up.
                assertEquals(500, answer.statusCode(), answer.body());
                assertTrue(
                        answer.body().matches("(?s).*(that asks is not a member|another cluster with the same name).*"),
                        answer.body());
                assertEquals(3, members(client).getMembersCount());
                assertEquals(Optional.of("v"), EtcdClient.await(client.get("k")));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOperatorWithAnAddressOfEachClusterChangesNeither(boolean areRestored) throws IOException {
        try (Site first = twin("first", 1);
                Site second = twin("second", 1)) {
            List<Long> ids = new ArrayList<>();
            for (Site site : List.of(first, second)) {
                if (areRestored) {
                    site.restore(0, backup);
                }
                try (EtcdClient client = site.start().client(1)) {
                    ids.add(EtcdClient.await(client.put("k", "v")).getHeader().getClusterId());
                }
            }
            assertNotEquals(ids.getFirst(), ids.getLast());
            String both = Addresses.text(first.server(1).address()) + ","
                    + Addresses.text(second.server(1).address());
            for (String command : List.of("status", "remove 1", "snapshot save " + folder.resolve("wrong"))) {
                String output = Site.run(2, (Object[]) (command + " --name new --cluster " + both).split(" ", -1));
                assertTrue(
                        output.contains("different clusters") && output.contains(Long.toHexString(ids.getFirst())),
                        output);
            }
        }
    }

    private static MemberListResponse members(EtcdClient client) {
        return client.await(
                new EtcdMethod<>("Cluster/MemberList", true, MemberListResponse.parser()),
                MemberListRequest.getDefaultInstance());
    }

    /** The server passes this request on to the addresses of its members. As it is refused, it takes only JSON. */
    private static HttpResponse<String> remove(Server at, long member) throws IOException, InterruptedException {
        URI page = URI.create(
                "http://127.0.0.1:" + at.etcdAddress().orElseThrow().getPort() + "/v3/cluster/member/remove");
        var body = HttpRequest.BodyPublishers.ofString("{\"ID\": \"" + Long.toUnsignedString(member) + "\"}");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(page).POST(body).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Lua's cjson, and so APISIX, writes numbers with 14 digits. */
    @Test
    void revisionsHaveAtMost14DigitsAndNeverGoBack() throws IOException {
        Path young = folder.resolve("young");
        long before;
        try (Site site = twin("site", 1)) {
            before = revision(site.restore(0, backup));
            site.start().save(young);
        }
        List<Path> sources = List.of(young, young, backup, young);
        for (int i = 0; i < sources.size(); i++) {
            long start = System.currentTimeMillis();
            Await.until("the clock has moved", () -> System.currentTimeMillis() > start);
            long revision = revision(new Site(folder, "again" + i, "raft", 1).restore(0, sources.get(i)));
            assertTrue(revision > before, revision + " follows " + before);
            assertTrue(Long.toString(revision).length() <= 14, "revision " + revision);
            before = revision;
        }
    }

    @Test
    void aRevisionThatIsAheadOfTheClockStillRisesWithAWarning() throws IOException {
        Site ahead = twin("ahead", 1);
        long before = revision(ahead.restore(0, backup, "--bump-revision", 2_000_000_000_000_000L));
        String output = new Site(folder, "again", "raft", 1).restore(0, ahead.data(1));
        assertEquals(before + 1_000_000_000, revision(output));
        assertTrue(output.contains("warning: the revision is ahead of the clock"), output);
    }

    /** For the second restore, that is the same as a clock that is behind, but not behind the backup. */
    @Test
    void aRestoreDoesNotBeginBelowOneThatWasAheadOfTheClock() throws IOException {
        twin("ahead", 1).restore(0, backup, "--bump-revision", 2_000_000_000_000_000L);
        Site again = new Site(folder, "again", "raft", 1);
        assertTrue(again.restore(2, backup).contains("an earlier restore began at revision 2000"));
        again.restore(0, backup, "--bump-revision", 3_000_000_000_000_000L);
    }

    private static long revision(String output) {
        Matcher line = Pattern.compile("restored .* revision (\\d+)").matcher(output);
        assertTrue(line.find(), output);
        return Long.parseLong(line.group(1));
    }
}
