package dev.quorate.conformance.server.etcd;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Kubernetes' own API server, and a client for its config maps. Requests are repeated until they succeed. */
final class KubeApiServer implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private static final String TOKEN = "token-of-the-test";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final int port = Ports.free(1).get(0);
    private final Path folder;
    private final ChildProcess process;
    private HttpClient http;

    /** The names of all config maps at one revision, in the order of the list. */
    record Listing(List<String> names, int pages, String revision) {}

    /**
     * Prepares the server.
     *
     * @param forConfigMaps how it reaches the same cluster for config maps. It has separate connections for each resource.
     */
    KubeApiServer(Path program, Path folder, List<InetSocketAddress> cluster, List<InetSocketAddress> forConfigMaps)
            throws IOException, GeneralSecurityException {
        this.folder = folder;
        Path key = Files.writeString(folder.resolve("accounts.key"), newKey());
        Path tokens = Files.writeString(folder.resolve("tokens.csv"), TOKEN + ",test,test,system:masters\n");
        List<String> command = List.of(
                program.toString(),
                "--etcd-servers=" + urls(cluster, ","),
                "--etcd-servers-overrides=/configmaps#" + urls(forConfigMaps, ";"),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=" + folder,
                "--token-auth-file=" + tokens,
                "--service-account-issuer=test",
                "--service-account-key-file=" + key,
                "--service-account-signing-key-file=" + key,
                "--service-cluster-ip-range=10.0.0.0/24");
        process = new ChildProcess("kube-apiserver", command, folder.resolve("kube-apiserver.log"));
    }

    private static String urls(List<InetSocketAddress> servers, String separator) {
        return servers.stream()
                .map(server -> "http://127.0.0.1:" + server.getPort())
                .collect(joining(separator));
    }

    private static String newKey() throws GeneralSecurityException {
        byte[] key = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                + "\n-----END PRIVATE KEY-----\n";
    }

    /** Starts the server, and trusts the certificate that it makes for itself. */
    void start() throws IOException, GeneralSecurityException {
        process.start();
        // It writes the key after the certificate.
        await("kube-apiserver has a certificate", () -> Files.exists(folder.resolve("apiserver.key")));
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(folder.resolve("apiserver.crt"))) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        http = HttpClient.newBuilder()
                .sslContext(tls)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        // It answers before it is ready, and exits if a write fails until then.
        await(
                "kube-apiserver is ready",
                () -> send(requestFor("/readyz"), BodyHandlers.discarding())
                        .filter(answer -> answer.statusCode() == HttpURLConnection.HTTP_OK)
                        .isPresent());
    }

    /** Waits until a condition holds. Fails at once if the server ends. */
    void await(String what, BooleanSupplier condition) {
        Await.until(what + "; see the logs in " + folder, TIMEOUT, () -> {
            process.failure().ifPresent(why -> {
                throw new AssertionError(why);
            });
            return condition.getAsBoolean();
        });
    }

    void create(String name) {
        String body = "{\"metadata\": {\"name\": \"" + name + "\"}}";
        AtomicInteger attempts = new AtomicInteger();
        await("config map " + name + " is created", () -> {
            int attempt = attempts.incrementAndGet();
            return send(request(timeout(attempt)).POST(BodyPublishers.ofString(body)), BodyHandlers.discarding())
                    .map(HttpResponse::statusCode)
                    // An earlier attempt may have succeeded without an answer.
                    .filter(status -> status == HttpURLConnection.HTTP_CREATED
                            || (status == HttpURLConnection.HTTP_CONFLICT && attempt > 1))
                    .isPresent();
        });
    }

    /** A request that reaches a cut-off server waits in vain. So the first attempt is short, and later ones suit a slow machine. */
    private static String timeout(int attempt) {
        return "timeout=" + attempt + "s";
    }

    Listing list(int pageSize) {
        List<String> names = new ArrayList<>();
        String next = "";
        for (int pages = 1; ; pages++) {
            JsonNode page = get("limit=" + pageSize + "&continue=" + next);
            page.path("items")
                    .forEach(item -> names.add(item.at("/metadata/name").asText()));
            next = page.at("/metadata/continue").asText();
            if (next.isEmpty()) {
                return new Listing(
                        names, pages, page.at("/metadata/resourceVersion").asText());
            }
        }
    }

    private JsonNode get(String query) {
        List<String> found = new ArrayList<>();
        AtomicInteger attempts = new AtomicInteger();
        await(
                "config maps are listed",
                () -> send(request(query + "&" + timeout(attempts.incrementAndGet())), BodyHandlers.ofString())
                        .filter(response -> response.statusCode() == HttpURLConnection.HTTP_OK)
                        .map(response -> found.add(response.body()))
                        .isPresent());
        return parse(found.get(0));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new AssertionError(json, e);
        }
    }

    /** Reports the config maps that are created after a revision. Returns when the watch ends or is refused. */
    void watch(String revision, Consumer<String> created) {
        send(request("watch=true&resourceVersion=" + revision), BodyHandlers.ofLines())
                .ifPresent(response -> {
                    try (Stream<String> lines = response.body()) {
                        lines.filter(line -> response.statusCode() == HttpURLConnection.HTTP_OK)
                                .map(KubeApiServer::parse)
                                .filter(event -> event.path("type").asText().equals("ADDED"))
                                .forEach(event -> created.accept(
                                        event.at("/object/metadata/name").asText()));
                    } catch (UncheckedIOException e) {
                        // The connection has ended, and so has the watch.
                    }
                });
    }

    private HttpRequest.Builder request(String query) {
        return requestFor("/api/v1/namespaces/default/configmaps?" + query);
    }

    private HttpRequest.Builder requestFor(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/json");
    }

    private <T> Optional<HttpResponse<T>> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        return http.sendAsync(request.build(), body)
                .thenApply(Optional::of)
                .exceptionally(why -> Optional.empty())
                .join();
    }

    @Override
    public void close() {
        process.kill();
        process.close();
    }
}
