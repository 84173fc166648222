package dev.quorate.zookeeper;

import java.util.List;

/**
 * A command in the log. Every server applies the same transactions in the same order.
 *
 * <p>A log may contain a transaction twice, because a server submits it again when the leader fails. The second
 * copy of a {@link Write} has no effect. That of an {@link OpenSession} or a {@link MoveSession} takes effect again.
 */
public sealed interface Transaction {
    /**
     * Opens a session for a new client. Its number is in the answer. If this transaction is in the log twice, it opens two
     * sessions. Nobody uses the second one, and it expires.
     *
     * @param password a random secret, one character for each byte; a client needs it to move its session
     * @param timeout the time in milliseconds after which a silent client's session expires
     */
    record OpenSession(String password, int timeout) implements Transaction {}

    /**
     * Moves a session to a new connection, here or at another server. The answer is {@link ErrorCode#SESSION_EXPIRED} if
     * the session has ended or the password is wrong. Writes that arrive later from earlier connections fail.
     *
     * @param nonce a random number that distinguishes this attempt from others of the same client
     */
    record MoveSession(long session, String password, int timeout, long nonce) implements Transaction {}

    /**
     * Ends a session and deletes its ephemeral znodes. The client asks for it, or the leader has not heard from the client
     * for too long.
     *
     * @param connection the session's connection. If the session has moved meanwhile, it does not end.
     */
    record CloseSession(long session, long connection) implements Transaction {}

    /**
     * A client's write.
     *
     * @param session the client's session
     * @param connection the session's connection, from {@link Answer.Connected}
     * @param number counts the writes of this connection from 1. A write takes effect only directly after the one before
     *     it, so writes take effect once and in the client's order
     * @param time the time at the server that submitted it, in milliseconds since 1970
     * @param identities whom the client has proved to be
     */
    record Write(long session, long connection, long number, long time, List<Identity> identities, Operation operation)
            implements Transaction {}

    /**
     * Deletes a container or a znode with a time to live, if it is still unused. The leader submits it when {@link
     * State#isUnused} holds.
     */
    record DeleteUnused(String path, long time) implements Transaction {}

    /**
     * Sets the data of {@code /zookeeper/config}, the addresses of the servers.
     *
     * @param data one character for each byte
     */
    record SetConfiguration(String data, long time) implements Transaction {}

    /** A command that concerns no client, such as a protocol's no-op. It only takes a zxid. */
    record NoOp() implements Transaction {}
}
