package dev.quorate.server.admin;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.quorate.server.grpc.GrpcClient;
import dev.quorate.server.net.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Calls the operators' service of any server, by gRPC on the port for other servers. Thread-safe. */
public final class Connector implements AutoCloseable {
    /** Takes a request and returns a response, both as {@link Wire} encodes them. */
    public static final String METHOD = "quorate.Admin/Ask";

    /** The header with the name of the cluster, so that a wrong address does no harm to another one. */
    public static final String CLUSTER = "quorate-cluster";

    /** The header with the id of the cluster, once the client has learned it. Two clusters may have the same name. */
    public static final String CLUSTER_ID = "quorate-cluster-id";

    /** The header with the name and the password of ZooKeeper's superuser, as {@code USER:PASSWORD}. */
    public static final String SUPERUSER = "quorate-superuser";

    /** The header with the data folder of a server that asks for its clients. It is no secret, and grants no rights. */
    public static final String FOLDER = "quorate-folder";

    /** The header with which such a server shows that it knows the superuser's hash; see {@link #proof}. */
    public static final String PROOF = "quorate-proof";

    private final Map<String, String> headers = new ConcurrentHashMap<>();
    private final GrpcClient grpc;

    /**
     * Creates a connector that sends these headers with each request.
     *
     * @throws IOException if a TLS file cannot be used; the message says which and why
     */
    public Connector(Map<String, String> headers, Optional<Tls> files) throws IOException {
        headers.forEach((name, value) -> this.headers.put(name, encode(value)));
        grpc = new GrpcClient(files);
    }

    /**
     * An HMAC of a server's data folder, keyed with the superuser's hash. It shows that the server knows the hash,
     * without sending it. It is valid only while that folder belongs to a member.
     */
    public static String proof(String superuser, String folder) {
        return Hashing.hmacSha256(superuser.getBytes(StandardCharsets.UTF_8))
                .hashString(folder, StandardCharsets.UTF_8)
                .toString();
    }

    /** From now on, only the servers of this cluster carry out a request. */
    void expect(long clusterId) {
        headers.put(CLUSTER_ID, Long.toHexString(clusterId));
    }

    /** A header can contain only ASCII. */
    public static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** Sends a request. Fails if the server cannot be reached or does not answer in time. */
    public CompletableFuture<byte[]> ask(InetSocketAddress server, byte[] request, Duration timeout) {
        BytesValue message = BytesValue.of(ByteString.copyFrom(request));
        return grpc.call(server, new GrpcClient.Request<>(METHOD, headers, message, BytesValue.parser()), timeout)
                .thenApply(answer -> answer.getValue().toByteArray());
    }

    /** Closes all connections, and waits until they have ended. */
    @Override
    public void close() {
        grpc.close();
    }
}
