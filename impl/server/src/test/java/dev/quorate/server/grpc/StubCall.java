package dev.quorate.server.grpc;

import com.google.protobuf.MessageLite;

/** A call whose client reads everything at once, and expects no error. A test overrides what it looks at. */
public interface StubCall extends Call {
    @Override
    default void send(MessageLite message) {}

    @Override
    default void end() {}

    @Override
    default void fail(StatusException why) {
        throw new AssertionError(why);
    }

    @Override
    default boolean isReady() {
        return true;
    }
}
