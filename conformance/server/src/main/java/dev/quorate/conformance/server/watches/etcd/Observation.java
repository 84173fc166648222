package dev.quorate.conformance.server.watches.etcd;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.quorate.conformance.server.watches.HistoryFile;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Operation;
import java.util.List;

/** Something that a client has seen. A history lists what each watch reports in the order in which it arrived. */
public sealed interface Observation {
    /** Reads and writes histories. */
    HistoryFile<Observation> FILE =
            new HistoryFile<>(Observation.class, Request.class, Operation.class, Compare.class, Answer.class);

    /**
     * A reply.
     *
     * @param start when the request was sent, in nanoseconds. All clients use the same clock.
     * @param end when the reply arrived
     * @param serializable whether the server may answer from an older state
     */
    record Replied(
            @JsonProperty(required = true) long start,
            @JsonProperty(required = true) long end,
            Operation request,
            boolean serializable,
            Answer answer)
            implements Observation {}

    /** There was no reply. The request may have taken effect. */
    record Unanswered(long start, Operation request) implements Observation {}

    /**
     * A watch begins. A client that has lost its connection continues with a new watch.
     *
     * @param revision the first revision that it reports
     * @param requiresLeader whether the client has asked the server to end the watch if it has no leader
     */
    record Watching(int watch, long time, KeyRange keys, long revision, boolean requiresLeader)
            implements Observation {}

    /** The server has refused or ended a watch, the connection is lost, or the client has stopped listening. */
    record Ended(int watch) implements Observation {}

    /**
     * A message of a watch.
     *
     * @param time when it arrived
     * @param revision how far the watch has come, if there are no events
     */
    record Reported(int watch, long time, long revision, List<Event> events) implements Observation {}
}
