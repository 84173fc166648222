package dev.quorate.server.monitoring;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.google.common.io.Resources;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.server.grpc.Page;
import dev.quorate.server.net.Port;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Serves a page that shows the live cluster, its data as JSON at {@code /cluster}, the status of this server at
 * {@code /status}, and {@code /metrics} in Prometheus format. All are read-only. Only the metrics can be for other machines, too.
 */
public final class HttpPages implements AutoCloseable {
    private static final int THREADS = 8;

    /** Seconds in which a request must arrive. The JDK's server has this setting only for the whole JVM. */
    private static final String REQUEST_SECONDS = "3";

    private static final int WAITING = 100;
    /** The page may only run its own script, and only ask this server. */
    private static final String POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; connect-src 'self';"
                    + " img-src data:";

    /** A web page can let its own name point to this machine, and then read our pages. But it still sends that name. */
    private static final Pattern LOCAL_HOST =
            Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?", Pattern.CASE_INSENSITIVE);

    private final HttpServer server;
    private final ExecutorService threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            new DefaultThreadFactory("http", true));
    private final Metrics metrics;
    private final ClusterMonitor monitor;

    static {
        System.setProperty("sun.net.httpserver.maxReqTime", REQUEST_SECONDS);
        System.setProperty("jdk.httpserver.maxConnections", Integer.toString(Port.MAX_CLIENTS));
    }

    /** Listens on an address; port 0 picks a free one. */
    public HttpPages(InetSocketAddress address, Metrics metrics, ClusterMonitor monitor) throws IOException {
        this.metrics = metrics;
        this.monitor = monitor;
        try {
            server = HttpServer.create(address, WAITING);
        } catch (IOException e) {
            monitor.close();
            throw new IOException("cannot listen on HTTP port " + address.getPort() + ": " + e.getMessage(), e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Page page = page(exchange);
            byte[] bytes = page.text().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", page.type());
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
            exchange.sendResponseHeaders(page.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
            // To close the exchange hides an error, and the JDK then counts the connection for ever.
            exchange.getResponseBody().flush();
        }
    }

    private Page page(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
        if (!exchange.getRequestMethod().equals("GET")) {
            return Page.text(HTTP_BAD_METHOD, "only GET is supported\n");
        } else if (!isAllowed(
                address().getAddress(), exchange.getRemoteAddress().getAddress(), host, path)) {
            return Page.text(HTTP_FORBIDDEN, "this page is only for this machine, as 127.0.0.1 or localhost\n");
        }
        return switch (path) {
            case "/" -> new Page(HTTP_OK, "text/html; charset=utf-8", html());
            case "/cluster" -> Page.json(HTTP_OK, monitor.cluster() + "\n");
            case "/status" -> Page.json(HTTP_OK, monitor.status() + "\n");
            case "/metrics" -> new Page(HTTP_OK, "text/plain; version=0.0.4; charset=utf-8", metrics.scrape());
            default -> Page.text(HTTP_NOT_FOUND, "not found; try /, /cluster, /status or /metrics\n");
        };
    }

    public static boolean isAllowed(InetAddress bound, InetAddress client, String host, String path) {
        boolean isLocal = client.isLoopbackAddress() && LOCAL_HOST.matcher(host).matches();
        return isLocal || (!bound.isLoopbackAddress() && path.equals("/metrics"));
    }

    private static String html() throws IOException {
        return Resources.toString(HttpPages.class.getResource("cluster.html"), StandardCharsets.UTF_8);
    }

    public InetSocketAddress address() {
        return server.getAddress();
    }

    @Override
    public void close() {
        server.stop(0);
        monitor.close();
        threads.shutdown();
    }
}
