package dev.quorate.server.net;

import com.google.common.net.HostAndPort;
import java.net.InetSocketAddress;

/** Reads and writes addresses like {@code 127.0.0.1:7101}, {@code example.org:7101} and {@code [::1]:7101}. */
public final class Addresses {
    public static final int MAX_PORT = 65_535;

    private Addresses() {}

    /**
     * Parses an address. Its host name is resolved when the address is used.
     *
     * @throws IllegalArgumentException if the text is not a host and a port
     */
    public static InetSocketAddress parse(String text) {
        try {
            HostAndPort address = HostAndPort.fromString(text);
            if (!address.getHost().isBlank() && address.getPortOrDefault(0) > 0) {
                return InetSocketAddress.createUnresolved(address.getHost(), address.getPort());
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw new IllegalArgumentException(
                "\"" + text + "\": expected HOST:PORT with a port from 1 to " + MAX_PORT + ", such as 127.0.0.1:7101");
    }

    /** Formats an address so that {@link #parse} can read it. */
    public static String text(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }
}
