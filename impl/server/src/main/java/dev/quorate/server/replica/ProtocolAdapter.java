package dev.quorate.server.replica;

import dev.quorate.core.HeadStart;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Timing;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.wire.Encoder;
import java.util.Map;
import java.util.Set;

/**
 * The parts of a consensus protocol that a {@link Replica} runs. Each replica needs its own, because the timers remember
 * what the node has sent.
 *
 * @param name the protocol's name. All servers of a cluster must run the same one
 * @param founders the nodes with which the cluster began
 * @param constants the protocol's limits, under the names that they have in its spec
 * @param log how the protocol keeps a log. In a replica, a snapshot's only command is a reference to a file
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public record ProtocolAdapter<S, E, M>(
        String name,
        Set<NodeId> founders,
        Map<String, Integer> constants,
        Protocol<S, E, M> protocol,
        ReplicatedLog<S, E, M> log,
        Timing<S, E> timing,
        HeadStart<S, E> headStart,
        ProtocolCodec<S, E, M> codec,
        OperatorFeatures<S, E> features) {

    /** Writes a whole state to an empty disk. It is one record, so that a crash leaves all of it or nothing. */
    public void begin(S state, Storage storage) {
        Encoder record = new Encoder();
        codec.checkpoint(state).forEach(write -> write.accept(record));
        storage.append(record.view());
        storage.sync();
    }
}
