package dev.quorate.server.net;

import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** Makes text from the network safe for a log: without control characters, and of limited length. */
public final class Printable {
    private Printable() {}

    public static String of(String text, int characters) {
        String shortened = text.length() > characters ? text.substring(0, characters) + "..." : text;
        return shortened.replaceAll("[\\p{Cc}\\p{Cs}\\p{Cn}]", "?");
    }

    /** Host and port, without a DNS lookup. */
    public static String address(SocketAddress address) {
        return address instanceof InetSocketAddress internet
                ? internet.getHostString() + ":" + internet.getPort()
                : String.valueOf(address);
    }

    public static String name(String name) {
        return "'" + of(name, 64) + "'";
    }
}
