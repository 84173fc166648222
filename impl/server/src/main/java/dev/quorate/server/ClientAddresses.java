package dev.quorate.server;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tells the other servers where clients reach this one, and remembers where clients reach them. */
final class ClientAddresses implements Service {
    private static final long EVERY_MICROS = 1_000_000;

    private final NodeId self;
    private final Supplier<Set<NodeId>> members;
    private final Replica.Network network;
    private final Encoder encoder = new Encoder();
    private final Map<NodeId, String> known = new ConcurrentHashMap<>();
    private long next = Long.MIN_VALUE;

    /** @param members all servers of the cluster, including this one */
    ClientAddresses(NodeId self, Supplier<Set<NodeId>> members, Replica.Network network) {
        this.self = self;
        this.members = members;
        this.network = network;
    }

    /** Begins to tell the address of this server. */
    void publish(String address) {
        known.put(self, address);
    }

    /** Where clients reach a server. Empty if it has not told since this one was started. Any thread may ask. */
    Optional<String> of(NodeId server) {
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
