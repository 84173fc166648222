package dev.quorate.zookeeper;

import java.util.Optional;

/**
 * An identity that a client has proved, or to which an access control list grants permissions.
 *
 * @param scheme how the client proves it, such as {@code digest} or {@code ip}
 * @param id the name within the scheme, such as {@code user:hash} or {@code 10.0.0.0/8}
 */
public record Identity(String scheme, String id) implements Comparable<Identity> {
    /** Everybody. */
    public static final Identity ANYONE = new Identity("world", "anyone");

    /** With an order, hash tables stay fast even if a client chooses identities with one hash code. */
    @Override
    public int compareTo(Identity other) {
        return scheme.equals(other.scheme) ? id.compareTo(other.id) : scheme.compareTo(other.scheme);
    }

    /** Whether the client has proved something that nobody else can. An address is no proof. */
    boolean isAuthenticated() {
        return scheme.equals("digest") || scheme.equals("x509");
    }

    /** Whether this identity may be in an access control list. */
    boolean isValid() {
        return switch (scheme) {
            case "world" -> equals(ANYONE);
            case "digest" -> id.split(":").length == 2;
            case "ip" -> addresses().isPresent();
            case "x509" -> id.contains("=");
            default -> false;
        };
    }

    /** The addresses that this identity stands for; empty with another scheme than {@code ip}. */
    Optional<AddressRange> addresses() {
        return scheme.equals("ip") ? AddressRange.parse(id) : Optional.empty();
    }

    /** The number of characters. */
    public int length() {
        return scheme.length() + id.length();
    }
}
