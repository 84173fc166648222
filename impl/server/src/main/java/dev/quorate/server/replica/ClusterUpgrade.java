package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.zookeeper.Change.Kind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Raises the version of the cluster when all its servers run a release that knows the next one. Until then, the servers write
 * nothing that the older release cannot read. So an operator can upgrade them one at a time, and go back.
 *
 * <p>The leader proposes the version as an entry of the log, as in etcd. The first such entry also gives the cluster its id.
 */
public final class ClusterUpgrade implements Service {
    /** The first byte of such an entry. */
    public static final char MARK = 10;

    private static final long RETRY_MICROS = 2_000_000;

    private final Supplier<ReplicaStatus> status;
    private final Supplier<ClusterIdentity> cluster;
    private final Supplier<Set<NodeId>> members;
    private final Supplier<List<NodeId>> connected;
    private final long id;

    /** The newest version of each connected server. One that is down may come back with an older release. */
    private final Map<NodeId, Integer> versions = new HashMap<>();

    private long retryAt = Long.MIN_VALUE;

    /**
     * @param members all servers of the cluster, including this one
     * @param random becomes the id if the cluster has none
     */
    public ClusterUpgrade(
            Supplier<ReplicaStatus> status,
            Supplier<ClusterIdentity> cluster,
            Supplier<Set<NodeId>> members,
            Supplier<List<NodeId>> connected,
            RandomGenerator random) {
        this.status = status;
        this.cluster = cluster;
        this.members = members;
        this.connected = connected;
        id = ClusterIdentity.random(random).id();
    }

    static Command command(ClusterIdentity next) {
        return new Command(
                MARK + new Encoder().number(next.id()).number(next.version()).toByteString());
    }

    /** Empty for any other command. */
    static Optional<ClusterIdentity> read(Command command) {
        if (command.name().charAt(0) != MARK) {
            return Optional.empty();
        }
        Decoder in = new Decoder(ByteBuffer.wrap(command.name().getBytes(StandardCharsets.ISO_8859_1))
                .position(1));
        return Optional.of(new ClusterIdentity(in.number(), in.natural()));
    }

    @Override
    public Kind kind() {
        return Kind.DIGESTS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        versions.put(from, Report.read(message).version());
    }

    @Override
    public List<Input> inputs(long now) {
        int present = cluster.get().version();
        if (present == ClusterIdentity.NEWEST_VERSION) {
            return List.of();
        }
        versions.keySet().retainAll(connected.get());
        ReplicaStatus own = status.get();
        int common = members.get().stream()
                .filter(member -> !member.equals(own.node()))
                .map(member -> versions.getOrDefault(member, present))
                .reduce(ClusterIdentity.NEWEST_VERSION, Math::min);
        if (!own.leads() || common <= present || now < retryAt) {
            return List.of();
        }
        retryAt = now + RETRY_MICROS;
        return List.of(new Input.Submit(command(new ClusterIdentity(id, common)), Input.Priority.FIRST));
    }
}
