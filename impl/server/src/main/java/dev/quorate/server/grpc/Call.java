package dev.quorate.server.grpc;

import com.google.protobuf.MessageLite;
import dev.quorate.server.peers.CertificateIdentity;
import java.util.Optional;

/** A call that a client has begun. Only for the port's thread. */
public interface Call {
    /** Sends a message, and maybe others later. */
    void send(MessageLite message);

    /** Ends the call successfully. */
    void end();

    /** Ends the call with an error. */
    void fail(StatusException why);

    /**
     * Whether the client keeps up with what it is sent. If it does not, messages wait in memory; {@link Receiver#ready}
     * tells when to go on.
     */
    boolean isReady();

    /** Whether a stream should put little into each message now, because memory is short. */
    default boolean prefersShortMessages() {
        return false;
    }

    /** Identifies the connection: calls that share one return equal objects. */
    default Object connection() {
        return this;
    }

    /** Whether the call is over, for whatever reason. */
    default boolean hasEnded() {
        return false;
    }

    /**
     * Counts more memory that the server keeps for this call, or less. All of it is given back when the call ends.
     *
     * @throws StatusException if the client's connection would have more than its share
     */
    default void hold(long bytes) {}

    /** The same for watches. They have a share of their own, so that a client with many can still make requests. */
    default void holdForWatches(long bytes) {}

    /** How much memory an answer may take. Sending it takes as much again. */
    default long maxAnswerBytes() {
        return Runtime.getRuntime().maxMemory() / 8;
    }

    /** Runs a step of the call. If it fails, the call fails. */
    default void attempt(Runnable step) {
        try {
            step.run();
        } catch (StatusException e) {
            fail(e);
        }
    }

    /** The same for a step that may be expensive. It waits if the call's connection has taken much time. If the call is over, it runs at once. */
    default void attemptInTurn(Runnable step) {
        attempt(step);
    }

    /** A header of the client's request, by its name in lower case. */
    default Optional<String> header(String name) {
        return Optional.empty();
    }

    /** The owner of the client's certificate. Empty without TLS. */
    default Optional<CertificateIdentity> certificate() {
        return Optional.empty();
    }

    /** Sends the only answer. */
    default void reply(MessageLite message) {
        send(message);
        end();
    }

    /** Sends the only answer. */
    default void reply(MessageLite.Builder message) {
        reply(message.build());
    }

    /** Does the slow part of a reply, on any thread. The result sends it. */
    default Runnable prepareReply(MessageLite message) {
        return () -> reply(message);
    }
}
