package dev.quorate.server.replica;

import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Encodes and decodes the states and messages of a protocol. The durable part of a state is exactly what the spec's
 * Restart keeps. So for any run, {@code step(replayed, restart)} equals {@code step(state, restart)}, where
 * {@code replayed} is the initial state after the records of a checkpoint, if there is one, and of all later steps.
 *
 * <p>Decoding throws nothing but {@link Decoder.MalformedException}, whatever the bytes are.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public interface ProtocolCodec<S, E, M> {
    /**
     * Writes what a step has changed in the durable part of a state, as one or more records. Writes nothing if nothing
     * has changed there.
     */
    void changes(S before, E event, S after, Encoder out);

    /**
     * Applies the next record to a state. The records of one step are on disk together, so all of them are replayed or
     * none.
     */
    S replay(S state, Decoder in);

    /** Applies all remaining records to a state. */
    default S replayAll(S state, Decoder in) {
        S replayed = state;
        while (in.hasMore()) {
            replayed = replay(replayed, in);
        }
        return replayed;
    }

    /** For salvage: the state to which later records are applied, if some records after this restarted state are lost. */
    default S afterLostRecords(S state) {
        return state;
    }

    /**
     * For salvage, if overwriting takes several records: the index of the last entry that stays once they are complete.
     *
     * @param before the answer for the previous record of the disk
     * @return {@link Long#MAX_VALUE} if nothing is being overwritten after this one
     */
    default long lastToStay(long before, Decoder in) {
        return Long.MAX_VALUE;
    }

    /**
     * The records that lead from the initial state to the durable part of this one. They replace all records so far. Each
     * of them is written when it is needed, and none of them grows with the log.
     */
    Stream<Consumer<Encoder>> checkpoint(S state);

    /** The format of the messages. */
    ByteFormat<M> messages();

    /** Whether a step makes many records useless, although no snapshot replaces them. A checkpoint then frees their space. */
    default boolean abandonsRecords(S before, S after) {
        return false;
    }
}
