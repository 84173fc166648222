package dev.quorate.server.grpc;

/**
 * Receives what happens to a call, on the port's thread.
 *
 * @param <Q> the messages of the client
 */
public interface Receiver<Q> {
    /** The client has sent a message. Any {@link StatusException} ends the call. */
    void received(Q message);

    /** Whether the messages take so little time that they need not wait behind others of their connection. */
    default boolean isUrgent() {
        return false;
    }

    /** The client will send no more messages. */
    default void finished() {}

    /** The client has received so much that the call is {@link Call#isReady ready} again. */
    default void ready() {}

    /** The call has ended, for whatever reason. */
    default void closed() {}
}
