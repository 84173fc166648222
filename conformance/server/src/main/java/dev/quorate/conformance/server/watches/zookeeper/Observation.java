package dev.quorate.conformance.server.watches.zookeeper;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.quorate.conformance.server.watches.HistoryFile;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Operation;

/**
 * Something that a client has seen. A history lists the observations of each session in the order in which the client
 * received them.
 */
public sealed interface Observation {
    /** Reads and writes histories. */
    HistoryFile<Observation> FILE = new HistoryFile<>(Observation.class, Request.class, Operation.class, Answer.class);

    /** The session's number, from the server. */
    long session();

    /**
     * A reply.
     *
     * @param start when the request was sent, in nanoseconds. All clients use the same clock.
     * @param end when the reply arrived
     * @param zxid the state that the server answered from
     */
    record Replied(
            long session,
            @JsonProperty(required = true) long start,
            @JsonProperty(required = true) long end,
            Request request,
            long zxid,
            Answer answer)
            implements Observation {
        public Replied {
            if (zxid < 0) {
                throw new IllegalArgumentException("a reply has no zxid: " + request);
            }
        }
    }

    /** The connection was lost before the reply. The request may have taken effect. */
    record Unanswered(long session, long start, Request request) implements Observation {}

    /**
     * A watch has fired.
     *
     * @param zxid the transaction that changed the znode; -1 if it happened while the client was not connected
     */
    record Notified(long session, long zxid, Kind kind, String path) implements Observation {}

    /** The session has a connection, for the first time or again. */
    record Connected(long session) implements Observation {}
}
