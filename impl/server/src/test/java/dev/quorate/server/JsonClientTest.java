package dev.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client of etcd that speaks JSON over HTTP 1. Keys and values are in Base64. */
@Timeout(120)
class JsonClientTest {
    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = TestCluster.of(1, folder);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private BufferedReader post(String path, String body) throws IOException {
        int port = cluster.server(new NodeId("1")).etcdAddress().orElseThrow().getPort();
        HttpURLConnection http = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        http.setDoOutput(true);
        http.getOutputStream().write(body.replace('\'', '"').getBytes(UTF_8));
        return new BufferedReader(new InputStreamReader(
                http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream(), UTF_8));
    }

    private void assertAnswer(String part, String path, String body) throws IOException {
        try (BufferedReader answer = post(path, body)) {
            assertNextLine(part, answer);
        }
    }

    private static void assertNextLine(String part, BufferedReader answer) throws IOException {
        String line = answer.readLine();
        assertTrue(line.contains(part.replace('\'', '"')), line);
    }

    @Test
    void itFindsTheVersionTheMembersAndTheLocks() throws IOException {
        assertAnswer("'etcdcluster':'3.5.0'", "/version", "");
        assertAnswer("'name':'1'", "/v3/cluster/member/list", "{'linearizable':true}");
        assertAnswer("member not found", "/v3/cluster/member/promote", "{'ID':7}");
        assertAnswer("'TTL':'3600'", "/v3/lease/grant", "{'ID':7,'TTL':3600}");
        // The lock "a" has the key "a/7".
        assertAnswer("'key':'YS83'", "/v3/lock/lock", "{'name':'YQ==','lease':7}");
    }

    @Test
    void itWatchesAKey() throws IOException {
        // A server that is still starting refuses a watch, so that the client tries another. A read waits for it.
        assertAnswer("'revision':'1'", "/v3/kv/range", "{'key':'YQ=='}");
        try (BufferedReader events = post("/v3/watch", "{'create_request':{'key':'YQ=='}}")) {
            assertNextLine("'created':true", events);
            assertAnswer("'revision':'2'", "/v3/kv/put", "{'key':'YQ==','value':'Yg=='}");
            assertNextLine("'value':'Yg=='", events);
        }
    }

    /** Another thread computes and prints such an answer. */
    @Tag("full")
    @Test
    void itReadsManyKeysAtOnce() throws IOException {
        try (EtcdClient client = cluster.client()) {
            IntStream.range(0, 2_000)
                    .mapToObj(i -> client.put("a" + i, ""))
                    .toList()
                    .forEach(EtcdClient::await);
        }
        assertAnswer("'count':'2000'", "/v3/kv/range", "{'key':'YQ==','range_end':'Yg=='}");
    }
}
