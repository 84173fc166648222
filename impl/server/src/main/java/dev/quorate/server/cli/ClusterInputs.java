package dev.quorate.server.cli;

import dev.quorate.core.NodeId;
import dev.quorate.server.UsageException;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.protocols.SupportedProtocols;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Parses the options that describe a cluster. */
final class ClusterInputs {
    /** The first port of {@code serve --local}. */
    static final int FIRST_PORT = 7101;

    static final int FIRST_HTTP = 8101;

    /** The servers of {@code serve --local 3}. */
    static final String LOCAL = "127.0.0.1:7101,127.0.0.1:7102,127.0.0.1:7103";

    private static final int MAX_SERVERS = 30;

    /** A timeout must fit into a long, in nanoseconds. */
    private static final long MAX_TIMEOUT_HOURS = 1_000_000;

    private ClusterInputs() {}

    /** Parses the servers of a cluster, such as {@code 1=127.0.0.1:7101,2=127.0.0.1:7102}. */
    static Map<NodeId, InetSocketAddress> members(String text) {
        Map<NodeId, InetSocketAddress> members = new TreeMap<>();
        for (String one : text.split(",", -1)) {
            int equals = one.indexOf('=');
            String id = equals < 0 ? "" : one.substring(0, equals);
            if (!id.matches("[A-Za-z0-9_.-]{1,40}")) {
                throw new UsageException("--cluster " + text + ": invalid server \"" + one
                        + "\"; expected ID=HOST:PORT, such as 1=127.0.0.1:7101");
            }
            InetSocketAddress address = address("--cluster", one.substring(equals + 1));
            if (members.containsValue(address)) {
                throw new UsageException("--cluster " + text + ": two servers have the address "
                        + Addresses.text(address) + "; each needs its own");
            }
            if (members.put(new NodeId(id), address) != null) {
                throw new UsageException("--cluster " + text + ": two servers have the id " + id);
            }
        }
        if (members.size() > MAX_SERVERS) {
            throw new UsageException("--cluster: expected 1 to " + MAX_SERVERS + " servers, found " + members.size());
        }
        return members;
    }

    /**
     * Parses the addresses of servers. Ignores an id in front of an address, so that a client can be given the servers'
     * own list.
     */
    static List<InetSocketAddress> servers(String option, String text) {
        List<InetSocketAddress> servers = new ArrayList<>();
        for (String one : text.split(",", -1)) {
            servers.add(address(option, one.substring(one.indexOf('=') + 1)));
        }
        return servers;
    }

    static InetSocketAddress address(String option, String text) {
        try {
            return Addresses.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(option + " " + e.getMessage(), e);
        }
    }

    /** Parses the time of an option {@code --timeout}. */
    static Duration timeout(String text) {
        Duration time;
        try {
            time = Duration.parse("PT" + text);
        } catch (DateTimeParseException e) {
            throw new UsageException("--timeout " + text + ": expected a time such as 90s, 10m or 2h", e);
        }
        if (time.isZero() || time.isNegative()) {
            throw new UsageException("--timeout " + text + ": expected a time above 0, such as 90s, 10m or 2h");
        } else if (time.toHours() > MAX_TIMEOUT_HOURS) {
            throw new UsageException("--timeout " + text + ": expected at most " + MAX_TIMEOUT_HOURS + "h");
        }
        return time;
    }

    static void checkProtocol(String protocol) {
        if (!SupportedProtocols.names().contains(protocol)) {
            throw new UsageException(
                    "--protocol " + protocol + ": expected one of " + String.join(", ", SupportedProtocols.names()));
        }
    }
}
