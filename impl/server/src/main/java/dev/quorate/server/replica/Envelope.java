package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.HashMap;
import java.util.Map;

/**
 * A message between replicas, with the vector clock of its sender.
 *
 * @param clock how many events of each node the sender had seen; empty if nothing is traced
 */
public record Envelope<M>(M message, Map<NodeId, Long> clock) {
    /** Writes the whole message, with the byte that says that it belongs to the protocol. */
    static <M> void write(M message, Map<NodeId, Long> clock, ProtocolCodec<?, ?, M> codec, Encoder out) {
        Service.Kind.PROTOCOL.begin(out).number(clock.size());
        clock.forEach((node, count) -> out.text(node.name()).number(count));
        codec.messages().write(out, message);
    }

    /** Reads what follows that byte. */
    static <M> Envelope<M> read(Decoder in, ProtocolCodec<?, ?, M> codec) {
        Map<NodeId, Long> clock = readClock(in);
        return new Envelope<>(codec.messages().readLast(in), clock);
    }

    /** Like {@link #read}, but stops after the clock. */
    public static Map<NodeId, Long> readClock(Decoder in) {
        Map<NodeId, Long> clock = new HashMap<>();
        for (int rest = in.natural(); rest > 0; rest--) {
            clock.put(new NodeId(in.text()), in.number());
        }
        return clock;
    }
}
