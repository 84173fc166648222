package dev.quorate.server.peers;

import java.nio.ByteBuffer;

/**
 * The information that a node sends about itself when a connection opens, besides its name.
 *
 * @param folder the identity of its data folder
 * @param generation how many data folders this node has had in the cluster, including this one; 0 if it has not joined
 *     the cluster yet
 * @param address where other nodes and clients can reach it, such as {@code example.org:7101}
 */
public record Introduction(long folder, int generation, String address) {
    /** For tests. */
    public static final Introduction NONE = new Introduction(0, 0, "");

    void write(ByteBuffer to) {
        to.putLong(folder).putInt(generation);
        Hello.putName(to, address);
    }

    static Introduction read(ByteBuffer from) {
        return new Introduction(from.getLong(), Math.max(0, from.getInt()), Hello.name(from));
    }
}
