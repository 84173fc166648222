package dev.quorate.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Response.ServerStatus;
import dev.quorate.server.replica.ReplicaStatus;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Serves a page that shows the live cluster, its data as JSON at {@code /cluster}, the status of this server at
 * {@code /status}, and {@code /metrics} in Prometheus format. All are read-only. Only the metrics can be for other machines, too.
 */
final class HttpPages implements AutoCloseable {
    private static final int THREADS = 8;

    /** Seconds in which a request must arrive. The JDK's server has this setting only for the whole JVM. */
    private static final String REQUEST_SECONDS = "3";

    private static final int WAITING = 100;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;

    /** The page may only run its own script, and only ask this server. */
    private static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self';"
                    + " img-src data:";

    /** A web page can let its own name point to this machine, and then read our pages. But it still sends that name. */
    private static final Pattern LOCAL_HOST =
            Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?", Pattern.CASE_INSENSITIVE);

    private static final String PAGE = resource("cluster.html");

    private final HttpServer server;
    private final ExecutorService threads;
    private final ClusterMonitor monitor;

    static {
        System.setProperty("sun.net.httpserver.maxReqTime", REQUEST_SECONDS);
    }

    private HttpPages(HttpServer server, ExecutorService threads, ClusterMonitor monitor) {
        this.server = server;
        this.threads = threads;
        this.monitor = monitor;
    }

    /** Listens on an address; port 0 picks a free one. */
    static HttpPages open(
            InetSocketAddress address, Supplier<ServerStatus> standing, Metrics metrics, ClusterMonitor monitor)
            throws IOException {
        HttpServer server;
        try {
            server = HttpServer.create(address, WAITING);
        } catch (IOException e) {
            monitor.close();
            throw new IOException("cannot listen on HTTP port " + address.getPort() + ": " + e.getMessage(), e);
        }
        ExecutorService threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                new DefaultThreadFactory("http", true));
        server.setExecutor(threads);
        server.createContext("/", exchange -> page(exchange, standing, metrics, monitor));
        server.start();
        return new HttpPages(server, threads, monitor);
    }

    private static void page(
            HttpExchange exchange, Supplier<ServerStatus> standing, Metrics metrics, ClusterMonitor monitor)
            throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("GET")) {
                send(exchange, NOT_ALLOWED, "text/plain", "only GET is supported\n");
                return;
            } else if (!isAllowed(
                    exchange.getHttpContext().getServer().getAddress().getAddress(),
                    exchange.getRemoteAddress().getAddress(),
                    String.valueOf(exchange.getRequestHeaders().getFirst("Host")),
                    exchange.getRequestURI().getPath())) {
                send(
                        exchange,
                        FORBIDDEN,
                        "text/plain",
                        "this page is only for this machine, as 127.0.0.1 or localhost\n");
                return;
            }
            switch (exchange.getRequestURI().getPath()) {
                case "/" -> send(exchange, OK, "text/html; charset=utf-8", PAGE);
                case "/cluster" -> send(exchange, OK, "application/json", monitor.json());
                case "/status" -> send(exchange, OK, "application/json", json(standing.get()));
                case "/metrics" -> send(exchange, OK, "text/plain; version=0.0.4; charset=utf-8", metrics.scrape());
                default -> send(exchange, NOT_FOUND, "text/plain", "not found; try /, /cluster, /status or /metrics\n");
            }
        }
    }

    static boolean isAllowed(InetAddress bound, InetAddress client, String host, String path) {
        boolean isLocal = client.isLoopbackAddress() && LOCAL_HOST.matcher(host).matches();
        return isLocal || (!bound.isLoopbackAddress() && path.equals("/metrics"));
    }

    private static void send(HttpExchange exchange, int code, String type, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
        exchange.sendResponseHeaders(code, bytes.length);
        try (OutputStream body = exchange.getResponseBody()) {
            body.write(bytes);
        }
    }

    private static String resource(String name) {
        try (InputStream in = HttpPages.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String json(ServerStatus standing) {
        ReplicaStatus status = standing.status();
        return "{\"node\":" + text(status.node().name())
                + ",\"protocol\":" + text(status.protocol())
                + ",\"role\":" + text(standing.role())
                + ",\"leader\":"
                + status.leader().map(NodeId::name).map(HttpPages::text).orElse("null")
                + ",\"term\":" + status.term()
                + ",\"lastIndex\":" + status.lastIndex()
                + ",\"commitIndex\":" + status.commitIndex()
                + ",\"applied\":" + status.applied()
                + ",\"snapshotIndex\":" + status.snapshotIndex()
                + ",\"stateBytes\":" + status.stateBytes()
                + ",\"alarms\":["
                + status.alarms().stream().map(HttpPages::text).collect(Collectors.joining(","))
                + "],\"connected\":["
                + standing.connected().stream().map(peer -> text(peer.name())).collect(Collectors.joining(","))
                + "],\"version\":" + text(standing.version())
                + ",\"trouble\":" + text(standing.trouble())
                + ",\"operations\":" + standing.load().operations()
                + ",\"operationNanos\":" + standing.load().nanos()
                + ",\"diskBytes\":" + standing.load().diskBytes() + "}\n";
    }

    /** Quotes a string as JSON. */
    static String text(String string) {
        StringBuilder text = new StringBuilder("\"");
        string.chars().forEach(c -> {
            if (c == '"' || c == '\\' || c < ' ') {
                text.append(String.format("\\u%04x", c));
            } else {
                text.append((char) c);
            }
        });
        return text.append('"').toString();
    }

    InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        monitor.close();
        threads.shutdown();
    }
}
