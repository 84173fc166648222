package dev.quorate.server.zookeeper;

import com.google.common.hash.Hashing;
import dev.quorate.zookeeper.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.proto.AuthPacket;

/**
 * How clients prove who they are.
 *
 * @param superuser the name and the hashed password of a user who may do everything
 */
public record Authentication(Optional<String> superuser) {
    static final Identity SUPERUSER = new Identity("super", "");

    /**
     * The identities that a client proves with this packet. Empty if it proves nothing.
     *
     * @param known what it has proved before. Its connection proves its address and its certificate, whatever it sends.
     */
    List<Identity> prove(AuthPacket packet, List<Identity> known) {
        if ("ip".equals(packet.getScheme()) || "x509".equals(packet.getScheme())) {
            return known.stream()
                    .filter(identity -> identity.scheme().equals(packet.getScheme()))
                    .toList();
        } else if (!"digest".equals(packet.getScheme()) || packet.getAuth() == null) {
            return List.of();
        }
        Identity proved = new Identity("digest", digest(packet.getAuth()));
        return superuser.equals(Optional.of(proved.id())) ? List.of(SUPERUSER, proved) : List.of(proved);
    }

    /** Turns {@code USER:PASSWORD} into {@code USER:HASH}. */
    public static String digest(byte[] userAndPassword) {
        return new String(userAndPassword, StandardCharsets.UTF_8).split(":", 2)[0] + ":" + hash(userAndPassword);
    }

    /** ZooKeeper's clients compute the same hash for their access control lists. So it has to be SHA-1. */
    @SuppressWarnings("deprecation")
    private static String hash(byte[] userAndPassword) {
        return Base64.getEncoder()
                .encodeToString(Hashing.sha1().hashBytes(userAndPassword).asBytes());
    }
}
