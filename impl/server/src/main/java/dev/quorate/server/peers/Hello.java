package dev.quorate.server.peers;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * The first frame on a connection: who is connecting, and what it speaks.
 *
 * @param from the name of the connecting node
 * @param to the name of the node it wants to reach
 * @param instance a random number of the connecting process; two processes with the same name have different ones
 * @param frameBytes the maximum payload that the connecting side accepts
 * @param introduction what the connecting node says about itself
 */
record Hello(
        String cluster,
        String protocol,
        String from,
        String to,
        long instance,
        int frameBytes,
        Introduction introduction) {
    /** "QRTE". */
    static final int MAGIC = 0x51525445;

    /** Servers with different ones refuse each other. So a new message waits for the version of the cluster instead. */
    static final int VERSION = 14;

    /** Maximum length of a name, in bytes of UTF-8. Five names fit into a frame of the handshake. */
    static final int NAME_BYTES = 200;

    /** The only kind of connection. Older versions had another one, for operators. */
    private static final byte PEER = 0;

    Frame frame() {
        ByteBuffer bytes = ByteBuffer.allocate(Frame.HANDSHAKE_BYTES);
        bytes.putInt(MAGIC).putShort((short) VERSION).put(PEER);
        putName(bytes, cluster);
        putName(bytes, protocol);
        putName(bytes, from);
        putName(bytes, to);
        bytes.putLong(instance).putInt(frameBytes);
        introduction.write(bytes);
        return Frame.of(FrameType.HELLO, bytes);
    }

    /** Decodes a hello. Checks the magic number and the version first, because the rest depends on the version. */
    static Hello decode(byte[] payload) throws RefusedException {
        ByteBuffer bytes = ByteBuffer.wrap(payload);
        if (bytes.remaining() < 7 || bytes.getInt() != MAGIC) {
            throw new RefusedException(
                    Refusal.Reason.NOT_QUORATE, "expected the Quorate protocol, found something else");
        }
        int version = bytes.getShort() & 0xffff;
        if (version != VERSION) {
            throw new RefusedException(
                    Refusal.Reason.VERSION, "expected frames of version " + VERSION + ", found version " + version);
        }
        int kind = bytes.get();
        if (kind != PEER) {
            throw new RefusedException(Refusal.Reason.MALFORMED, "unknown kind of connection: " + kind);
        }
        return whole(
                bytes,
                in -> new Hello(
                        name(in), name(in), name(in), name(in), in.getLong(), in.getInt(), Introduction.read(in)));
    }

    /** Reads the rest of a frame of the handshake. */
    static <T> T whole(ByteBuffer bytes, Function<ByteBuffer, T> read) throws RefusedException {
        try {
            T value = read.apply(bytes);
            if (!bytes.hasRemaining()) {
                return value;
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            // Reported below.
        }
        throw new RefusedException(Refusal.Reason.MALFORMED, "the first frame has the wrong length");
    }

    static void putName(ByteBuffer to, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        to.put((byte) bytes.length).put(bytes);
    }

    static String name(ByteBuffer from) {
        byte[] bytes = new byte[from.get() & 0xff];
        from.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
