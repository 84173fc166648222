package dev.quorate.server.storage;

import java.nio.charset.StandardCharsets;

/**
 * The owner of a data folder. A node that used the folder of another one would vote on its behalf.
 *
 * @param cluster the cluster's name
 * @param node the node's name
 * @param protocol the protocol that writes the records
 */
public record FolderIdentity(String cluster, String node, String protocol) {
    /** In UTF-8. The handshake between servers has the same limit. */
    private static final int MAX_BYTES = 200;

    public FolderIdentity {
        check("cluster", cluster);
        check("node", node);
        check("protocol", protocol);
    }

    private static void check(String what, String name) {
        if (name.isBlank()
                || !name.equals(name.strip())
                || name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES
                || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("invalid " + what + " name '" + name + "': expected one line of 1 to "
                    + MAX_BYTES + " bytes, without spaces around it");
        }
    }
}
