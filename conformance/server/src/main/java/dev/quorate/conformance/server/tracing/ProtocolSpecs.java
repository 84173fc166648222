package dev.quorate.conformance.server.tracing;

import dev.quorate.core.NodeId;
import dev.quorate.core.ProtocolStep;
import dev.quorate.core.Step;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import dev.quorate.zab.zookeeper.ServerTransition;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A server's protocol in the terms of its specs. Raft and Multi-Paxos have one spec; Zab has a second for its election. */
public record ProtocolSpecs<S, E, M>(ProtocolAdapter<S, E, M> adapter) {
    /** The name of the first spec. */
    String first() {
        return adapter.name() + "-complete";
    }

    /** A state in the terms of each spec, by the spec's name. */
    public Map<String, Object> states(S state) {
        return state instanceof ServerState server
                ? Map.of(first(), server.zab(), ServerTransition.ELECTION, server.election())
                : Map.of(first(), state);
    }

    /**
     * Splits a step into the steps of the specs, in order; none if it only changes connections. The step is computed
     * again here, so that only tracing pays for it.
     */
    List<ProtocolStep> steps(S before, E event) {
        if (adapter.protocol() instanceof ZooKeeper zooKeeper) {
            return zooKeeper.inner((ServerState) before, (ServerEvent) event);
        }
        Step<S, M> step = adapter.protocol().step(before, event);
        return List.of(new ProtocolStep(first(), event, step.state(), step.messages()));
    }

    /** The step of the first spec in which a leader restarts with this state, and has lost the end of its log. */
    ProtocolStep lossOfTail(NodeId node, S state) {
        long index = adapter.log().status(node, state).lastIndex();
        Object event = switch (adapter.name()) {
            case "raft" -> new dev.quorate.raft.complete.Event.LoseTail(node, index);
            case "zab" -> new dev.quorate.zab.complete.Event.LoseTail(node, index);
            default -> new dev.quorate.paxos.multi.complete.Event.LoseTail(node, index);
        };
        return new ProtocolStep(first(), event, states(state).get(first()), Set.of());
    }

    /** The name of the spec that a message belongs to, if any. */
    Optional<String> of(M message) {
        if (message instanceof ServerMessage.ElectionMessage) {
            return Optional.of(ServerTransition.ELECTION);
        }
        boolean isOfConnection = message instanceof ServerMessage && !(message instanceof ServerMessage.ZabMessage);
        return isOfConnection ? Optional.empty() : Optional.of(first());
    }
}
