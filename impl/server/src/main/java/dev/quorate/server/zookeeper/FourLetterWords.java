package dev.quorate.server.zookeeper;

import dev.quorate.zookeeper.State;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Answers the words of four letters with which tools wait for a server and monitor it. */
final class FourLetterWords extends SimpleChannelInboundHandler<String> {
    /** Tools read the version of the protocol from this text. */
    private static final String VERSION = "3.9.5-quorate, built on 2026-01-01 00:00 UTC";

    private final ClientPort port;

    FourLetterWords(ClientPort port) {
        this.port = port;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, String word) {
        context.writeAndFlush(Unpooled.copiedBuffer(answer(word), StandardCharsets.UTF_8))
                .addListener(ChannelFutureListener.CLOSE);
    }

    private String answer(String word) {
        if (word.equals("ruok")) {
            return "imok";
        } else if (word.equals("envi")) {
            return environment();
        } else if (word.equals("conf")) {
            return configuration();
        } else if (!port.frontEnd.isAdmitting()) {
            return "This ZooKeeper instance is not currently serving requests\n";
        }
        State state = port.frontEnd.state().orElseThrow();
        return switch (word) {
            case "srvr" -> "Zookeeper version: " + VERSION + "\n" + summary(state);
            case "stat" -> "Zookeeper version: " + VERSION + "\nClients:\n" + connections() + "\n" + summary(state);
            case "mntr" -> monitoring(state);
            case "cons" -> connections() + "\n";
            case "wchs" -> port.frontEnd.watchSummary();
            case "isro" -> "rw";
            default -> word + " is not executed because it is not in the whitelist.\n";
        };
    }

    private static String environment() {
        return "Environment:\nzookeeper.version=" + VERSION + "\njava.version=" + System.getProperty("java.version")
                + "\nos.name=" + System.getProperty("os.name") + "\n";
    }

    private String configuration() {
        ClientPort.Config config = port.config;
        return "clientPort=" + port.address().getPort()
                + "\ntickTime=" + config.tickMillis()
                + "\nminSessionTimeout=" + config.minTimeout()
                + "\nmaxSessionTimeout=" + config.maxTimeout()
                + "\nmaxClientCnxns=" + config.connectionsPerAddress() + "\n";
    }

    private String summary(State state) {
        PortStatistics statistics = port.statistics;
        return String.format(
                Locale.ROOT,
                """
                Latency min/avg/max: %d/%.1f/%d
                Received: %d
                Sent: %d
                Connections: %d
                Outstanding: %d
                Zxid: 0x%x
                Mode: %s
                Node count: %d
                """,
                statistics.minMillis(),
                statistics.averageMillis(),
                statistics.maxMillis(),
                statistics.received,
                statistics.sent,
                port.connections.size(),
                outstanding(),
                state.zxid(),
                port.mode(),
                state.size());
    }

    private int outstanding() {
        return port.connections.stream()
                .mapToInt(connection -> connection.replies.size())
                .sum();
    }

    private String connections() {
        return port.connections.stream()
                .map(connection -> String.format(
                        Locale.ROOT,
                        " /%s:%d[%d](queued=%d,recved=%d,sent=%d)\n",
                        connection.address().getAddress().getHostAddress(),
                        connection.address().getPort(),
                        connection.isOpen() ? 1 : 0,
                        connection.replies.size(),
                        connection.received,
                        connection.sent))
                .collect(Collectors.joining());
    }

    private String monitoring(State state) {
        PortStatistics statistics = port.statistics;
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("version", VERSION);
        values.put("server_state", port.mode());
        values.put("avg_latency", String.format(Locale.ROOT, "%.1f", statistics.averageMillis()));
        values.put("max_latency", statistics.maxMillis());
        values.put("min_latency", statistics.minMillis());
        values.put("packets_received", statistics.received);
        values.put("packets_sent", statistics.sent);
        values.put("num_alive_connections", port.connections.size());
        values.put("outstanding_requests", outstanding());
        values.put("znode_count", state.size());
        values.put("watch_count", port.frontEnd.watchCount());
        values.put(
                "ephemerals_count",
                state.sessions().byId().values().stream()
                        .mapToInt(session -> session.ephemerals().size())
                        .sum());
        values.put("approximate_data_size", state.bytes());
        if (values.get("server_state").equals("leader")) {
            values.put("synced_followers", port.followers());
        }
        return values.entrySet().stream()
                .map(value -> "zk_" + value.getKey() + "\t" + value.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
