package dev.quorate.server.peers;

import java.util.Optional;

/** The type of a frame, which is the first byte after its length. */
enum FrameType {
    /** The first frame of the connecting side. */
    HELLO,
    /** The connection is accepted. */
    WELCOME,
    /** The connection is refused, with a reason. */
    REFUSAL,
    /** A payload. */
    DATA,
    /** A heartbeat without content. */
    PING;

    private static final FrameType[] ALL = values();

    /** The types are numbered from 1, in this order. */
    @SuppressWarnings("EnumOrdinal")
    byte code() {
        return (byte) (ordinal() + 1);
    }

    static Optional<FrameType> of(byte code) {
        return code > 0 && code <= ALL.length ? Optional.of(ALL[code - 1]) : Optional.empty();
    }
}
