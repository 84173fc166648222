package dev.quorate.server.members;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.zookeeper.Change.Kind;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells the other servers where clients reach this one, and remembers where clients reach them. */
public final class ClientAddresses implements Service {
    private static final long EVERY_MICROS = 1_000_000;

    private final NodeId self;
    private final Supplier<Set<NodeId>> members;
    private final Network network;
    private final Encoder encoder = new Encoder();
    private final Map<NodeId, String> known = new ConcurrentHashMap<>();
    private long next = Long.MIN_VALUE;

    /** @param members all servers of the cluster, including this one */
    public ClientAddresses(NodeId self, Supplier<Set<NodeId>> members, Network network) {
        this.self = self;
        this.members = members;
        this.network = network;
    }

    /** Begins to tell the address of this server. */
    public void publish(String address) {
        known.put(self, address);
    }

    /** Where clients reach a server. Empty if it has not told since this one was started. Any thread may ask. */
    public Optional<String> of(NodeId server) {
        return Optional.ofNullable(known.get(server));
    }

    @Override
    public Kind kind() {
        return Kind.ADDRESSES;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        known.put(from, message.bytes());
    }

    @Override
    public long turn(long now) {
        if (now >= next && known.containsKey(self)) {
            next = now + EVERY_MICROS;
            byte[] message =
                    Kind.ADDRESSES.begin(encoder).bytes(known.get(self)).toBytes();
            members.get().stream().filter(to -> !to.equals(self)).forEach(to -> network.send(to, message));
        }
        return Math.max(next, now + EVERY_MICROS / 2);
    }
}
