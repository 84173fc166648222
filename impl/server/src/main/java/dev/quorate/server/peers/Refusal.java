package dev.quorate.server.peers;

import dev.quorate.server.net.Printable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * The reason why a connection was refused. It is sent to the other side, as a code for programs and a text for people.
 */
public record Refusal(Reason reason, String text) {
    /** Maximum length of a text that is sent or received, in characters. */
    private static final int TEXT_CHARACTERS = 250;

    /** The kinds of refusal, each with its code on the wire. */
    public enum Reason {
        /** The first bytes are not from Quorate. */
        NOT_QUORATE(1),
        /** The frames have another version. */
        VERSION(2),
        /** The cluster has another name. */
        CLUSTER(3),
        /** The protocol is another one. */
        PROTOCOL(4),
        /** The connecting side wants another node. */
        WRONG_NODE(5),
        /** The connecting side claims to be the node that it has connected to. */
        OWN_ID(6),
        /** The connecting side claims to be a node that is not in the cluster. */
        UNKNOWN_PEER(7),
        /** Another process with that node's name is connected. */
        DUPLICATE(8),
        /** The certificate does not belong to the node that the other side claims to be. */
        CERTIFICATE(9),
        /** A frame is too long. */
        TOO_LARGE(11),
        /** A frame is malformed or unexpected. */
        MALFORMED(12),
        /** The handshake took too long. */
        TOO_SLOW(13),
        /** The node is known with another data folder. */
        FOLDER(14),
        /** A reason that this version does not know. */
        UNKNOWN(0);

        private final int code;

        Reason(int code) {
            this.code = code;
        }

        private static Reason of(int code) {
            return Stream.of(values())
                    .filter(reason -> reason.code == code)
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    public Refusal {
        text = Printable.of(text, TEXT_CHARACTERS);
    }

    Frame frame() {
        byte[] characters = text.getBytes(StandardCharsets.UTF_8);
        return Frame.of(
                FrameType.REFUSAL,
                ByteBuffer.allocate(1 + characters.length)
                        .put((byte) reason.code)
                        .put(characters));
    }

    static Refusal decode(byte[] payload) {
        if (payload.length == 0) {
            return new Refusal(Reason.UNKNOWN, "no reason given");
        }
        return new Refusal(Reason.of(payload[0]), new String(payload, 1, payload.length - 1, StandardCharsets.UTF_8));
    }
}
