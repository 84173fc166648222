package dev.quorate.course.living;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Timing;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosReplicatedLog;
import dev.quorate.paxos.multi.complete.MultiPaxosTiming;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftReplicatedLog;
import dev.quorate.raft.complete.RaftTiming;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ZabReplicatedLog;
import dev.quorate.zab.zookeeper.ZabTiming;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A protocol as our server runs it, and what the page needs to draw it.
 *
 * @param timing creates the timers of one node
 * @param electionTimer the number of the timer with which a follower waits for its leader
 * @param lastWinsTie whether the last node wins if all stand at once
 */
record TimedProtocol<S, E, M>(
        Protocol<S, E, M> core,
        ReplicatedLog<S, E, M> log,
        Supplier<Timing<S, E>> timing,
        int electionTimer,
        boolean lastWinsTie,
        Function<S, Value> state,
        Function<M, Value> message) {
    private static final int BATCH = 16;
    private static final int WINDOW = 16;

    /** @throws BadInputException unless the name is {@code raft}, {@code multi-paxos} or {@code zab} */
    static TimedProtocol<?, ?, ?> named(String name, Set<NodeId> nodes) {
        return switch (name) {
            case "raft" -> raft(nodes);
            case "multi-paxos" -> multiPaxos(nodes);
            case "zab" -> zab(nodes);
            default -> throw new BadInputException("unknown protocol " + name);
        };
    }

    private static TimedProtocol<?, ?, ?> raft(Set<NodeId> nodes) {
        return new TimedProtocol<>(
                new RaftComplete(nodes, BATCH, WINDOW, UnaryOperator.identity()),
                new RaftReplicatedLog(),
                () -> new RaftTiming(WINDOW, false),
                RaftTiming.ELECTION,
                false,
                Codec.of(dev.quorate.raft.complete.Node.class)::encode,
                Codec.of(dev.quorate.raft.complete.Message.class)::encode);
    }

    private static TimedProtocol<?, ?, ?> multiPaxos(Set<NodeId> nodes) {
        MultiPaxosComplete paxos = new MultiPaxosComplete(nodes, WINDOW, UnaryOperator.identity());
        return new TimedProtocol<>(
                paxos,
                new MultiPaxosReplicatedLog(paxos),
                () -> new MultiPaxosTiming(paxos),
                MultiPaxosTiming.ELECTION,
                true,
                Codec.of(dev.quorate.paxos.multi.complete.Node.class)::encode,
                Codec.of(dev.quorate.paxos.multi.complete.Message.class)::encode);
    }

    private static TimedProtocol<?, ?, ?> zab(Set<NodeId> nodes) {
        var states = Codec.of(dev.quorate.zab.complete.Node.class);
        return new TimedProtocol<>(
                new ZooKeeper(nodes, BATCH, WINDOW, UnaryOperator.identity()),
                new ZabReplicatedLog(new AtomicLong()::incrementAndGet),
                () -> new ZabTiming(nodes),
                ZabTiming.TIMEOUT,
                true,
                server -> states.encode(server.zab()),
                Codec.of(ServerMessage.class)::encode);
    }
}
