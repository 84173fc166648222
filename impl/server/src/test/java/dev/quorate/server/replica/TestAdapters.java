package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.protocols.SupportedProtocols;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Creates each protocol, with the limits of a server, or with small ones that even a short run reaches. */
enum TestAdapters {
    RAFT,
    MULTI_PAXOS,
    ZAB;

    static final List<NodeId> NODES = List.of(new NodeId("1"), new NodeId("2"), new NodeId("3"));

    ProtocolAdapter<?, ?, ?> small(LongSupplier boots, UnaryOperator<List<Command>> condense) {
        return switch (this) {
            case RAFT -> SupportedProtocols.raft(Set.copyOf(NODES), 4, 8, condense);
            case MULTI_PAXOS -> SupportedProtocols.multiPaxos(Set.copyOf(NODES), 8, condense);
            case ZAB -> SupportedProtocols.zab(Set.copyOf(NODES), 5, boots, condense);
        };
    }

    ProtocolAdapter<?, ?, ?> large(LongSupplier boots, UnaryOperator<List<Command>> condense) {
        return SupportedProtocols.named(protocol(), Set.copyOf(NODES), boots, condense);
    }

    String protocol() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
