package dev.quorate.server;

import dev.quorate.core.NodeId;
import dev.quorate.etcd.Submission;
import dev.quorate.server.api.Addresses;
import dev.quorate.server.api.Response;
import dev.quorate.server.disk.DiskException;
import dev.quorate.server.disk.DiskFullException;
import dev.quorate.server.disk.FileDisk;
import dev.quorate.server.disk.FolderIdentity;
import dev.quorate.server.disk.Options;
import dev.quorate.server.disk.Recovered;
import dev.quorate.server.disk.Storage;
import dev.quorate.server.ensemble.ClientProtocol;
import dev.quorate.server.ensemble.ReplicatedEnsemble;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.etcd.EtcdProtocol;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Participant;
import dev.quorate.server.members.Roster;
import dev.quorate.server.net.Transport;
import dev.quorate.server.net.TransportLimits;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Engine;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Mailbox;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.StateComparison;
import dev.quorate.server.replica.Tracer;
import dev.quorate.server.snapshot.Pace;
import dev.quorate.server.snapshot.SnapshotStore;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.server.zookeeper.ZooKeeperProtocol;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Transaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the parts of a server in the right order, and closes them again if one cannot be created. */
final class ServerBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(ServerBuilder.class);

    /** How fast a snapshot is written, and how fast snapshots are sent to all other servers together. */
    private static final long SNAPSHOT_BYTES_PER_SECOND = 64 << 20;

    final ServerConfig config;
    final Metrics metrics = new Metrics();
    final AppliedState<?, ?> machine;

    /** The cluster as ZooKeeper's clients use it, if the server serves them. */
    private final Optional<ReplicatedEnsemble<Transaction, Outcome, dev.quorate.zookeeper.State>> tree;

    /** The cluster as etcd's clients use it, if the server serves them. */
    private final Optional<ReplicatedEnsemble<Submission, dev.quorate.etcd.Answer, dev.quorate.etcd.State>> keys;

    final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    /** Writes, reads and sends snapshots. There are only a few tasks at a time. */
    final ExecutorService background;

    final Mailbox<Input> mailbox;
    final ReplicaNetwork peers;
    final Membership membership;
    final StateComparison comparison;
    private final ClientAddresses addresses;
    final Participant participant;
    final MemberRequests members;

    /** Opened again when this server takes the place of another one. */
    volatile Storage storage;

    /** Opens the data folder and restores the replica from it. */
    ServerBuilder(ServerConfig config) {
        this.config = config;
        storage = storage(config);
        background = Executors.newCachedThreadPool(task -> thread(task, "snapshots"));
        mailbox = config.replica().mailbox();
        peers = new ReplicaNetwork(config.members(), mailbox, () -> storage.position(), metrics::batch);
        tree = config.zookeeper().map(port -> ensemble(new ZooKeeperProtocol(), port.tickMillis()));
        keys = config.etcd()
                .map(port -> ensemble(new EtcdProtocol(config.replica().quota()), EtcdPort.TICK_MILLIS));
        machine = ensemble().machine();
        try {
            membership = membership();
            comparison = new StateComparison(
                    config.id(), () -> membership.roster().present().keySet(), machine, peers);
            addresses = new ClientAddresses(
                    config.id(), () -> membership.roster().present().keySet(), peers);
            participant = new Participant(membership, mailbox, silent(), this::begin);
        } catch (DiskException | DiskFullException e) {
            undo();
            throw new ServerException(e.getMessage(), e);
        }
        members = new MemberRequests(membership, participant, peers::connected);
        peers.deliverTo(membership, new OperatorRequests(members, this::standing));
    }

    Response.Standing standing() {
        return new Response.Standing(
                participant.status(),
                peers.connected(),
                version(),
                membership.trouble(),
                membership.hasJoined(),
                metrics.load(diskBytes()));
    }

    private Thread thread(Runnable task, String what) {
        Thread thread = new Thread(task, what + "-" + config.id());
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((where, why) -> failure.complete(why));
        return thread;
    }

    private <C, A, S> ReplicatedEnsemble<C, A, S> ensemble(ClientProtocol<C, A, S> protocol, int tickMillis) {
        return new ReplicatedEnsemble<>(
                protocol,
                config.id(),
                mailbox,
                peers,
                () -> participant.status(),
                tickMillis,
                config.replica().quota(),
                new SecureRandom()::nextLong,
                System::currentTimeMillis);
    }

    private ReplicatedEnsemble<?, ?, ?> ensemble() {
        return tree.isPresent() ? tree.get() : keys.orElseThrow();
    }

    private static Storage storage(ServerConfig config) {
        try {
            Storage storage = Storage.open(
                    new FileDisk(),
                    config.data(),
                    new FolderIdentity(config.cluster(), config.id().name(), config.kind()));
            reportLoss(config, storage.recovered());
            return storage;
        } catch (DiskException | DiskFullException | IllegalArgumentException e) {
            throw new ServerException(e.getMessage(), e);
        }
    }

    /** Only the operator can know whether this end of the log was an unfinished write, or acknowledged and then lost. */
    private static void reportLoss(ServerConfig config, Recovered found) {
        if (found.tornBytes() > 0) {
            LOG.warn(
                    "{}: cut off {} bytes that are no records at the end of the log, after record {}. If this machine"
                            + " lost power or the process was killed, this was an unfinished write, and nothing is"
                            + " lost. Otherwise the disk has lost data that this server had acknowledged: replace the"
                            + " disk and the server",
                    config.id(),
                    found.tornBytes(),
                    found.last());
        }
    }

    private Membership membership() {
        Member own = new Member(
                0, storage.identity(), Addresses.text(config.members().get(config.id())), 0);
        Optional<Roster> saved = storage.members().map(Roster::decode);
        if (saved.isEmpty() && storage.recovered().last() > 0) {
            throw new DiskException("data folder " + config.data() + " has a log, but no file 'members';"
                    + " restore that file, or replace this server as if its disk was empty");
        }
        if (isFixed(engine(config.members().keySet()))
                && saved.isPresent()
                && !saved.get().founders().equals(config.members().keySet())) {
            throw new DiskException("this cluster consists of the servers "
                    + Roster.names(saved.get().founders())
                    + ", and " + config.protocol() + " cannot change them; this server was started for "
                    + Roster.names(config.members().keySet()));
        }
        return new Membership(
                config.id(),
                new Roster(config.members().keySet(), Map.of(config.id(), own)),
                saved,
                peers,
                roster -> storage.saveMembers(roster.encode()),
                mailbox);
    }

    private <S> boolean isFixed(Engine<S, ?, ?> engine) {
        return engine.configuration(engine.protocol().initial(config.id())).isEmpty();
    }

    /** The status of a server that does not take part. */
    private ReplicaStatus silent() {
        return new ReplicaStatus(config.id(), config.protocol(), Optional.empty(), 0, 0, 0, 0, 0, 0, List.of());
    }

    private Engine<?, ?, ?> engine(Set<NodeId> founders) {
        return SupportedProtocols.named(config.protocol(), founders, new SecureRandom()::nextLong, machine::condense)
                .orElseThrow();
    }

    private Replica<?, ?, ?> begin(Roster roster) {
        return begin(roster, engine(roster.founders()));
    }

    private <S, E, M> Replica<S, E, M> begin(Roster roster, Engine<S, E, M> engine) {
        Member self = roster.members().get(config.id());
        Tracer<S, E, M> tracer = config.tracing().tracer(config.id(), engine);
        if (!self.isFounder() && storage.recovered().last() == 0) {
            Replica.replace(config.id(), engine, storage, self.term(), tracer);
            storage.close();
            storage = storage(config);
        }
        return new Replica<>(
                config.id(),
                engine,
                mailbox,
                storage,
                SnapshotStore.open(new FileDisk(), config.data(), Pace.of(SNAPSHOT_BYTES_PER_SECOND)),
                machine,
                peers,
                List.of(membership, comparison, addresses, ensemble()),
                background,
                Pace.of(SNAPSHOT_BYTES_PER_SECOND),
                tracer,
                new SplittableRandom(),
                config.replica());
    }

    Transport transport() throws IOException {
        Transport transport = Transport.open(
                new Transport.Config(
                        config.cluster(),
                        config.kind(),
                        config.id(),
                        config.bind(),
                        config.members(),
                        config.tls(),
                        TransportLimits.DEFAULT.withFrames(
                                Options.DEFAULT.recordBytes(), TransportLimits.DEFAULT.clientFrameBytes())),
                peers);
        peers.sendBy(transport);
        return transport;
    }

    Optional<HttpPages> http(Transport transport) throws IOException {
        new Gauges(this, transport).register();
        if (config.http().isEmpty()) {
            return Optional.empty();
        }
        ClusterMonitor monitor = new ClusterMonitor(config, membership, participant, this::standing);
        return Optional.of(HttpPages.open(config.http().getAsInt(), this::standing, metrics, monitor));
    }

    /** Serves ZooKeeper's clients, if the configuration says so. */
    Optional<ClientPort> zookeeper() throws IOException {
        return tree.isEmpty()
                ? Optional.empty()
                : Optional.of(ClientPort.open(
                        config.zookeeper().orElseThrow(),
                        tree.get(),
                        new ClusterView(config, membership, participant, administration())));
    }

    /** Serves etcd's clients, if the configuration says so. */
    Optional<EtcdPort> etcd() throws IOException {
        if (keys.isEmpty()) {
            return Optional.empty();
        }
        EtcdPort port = EtcdPort.open(
                config.etcd().orElseThrow(),
                keys.get(),
                new EtcdView(config, membership, participant, addresses, administration()),
                metrics::ended);
        addresses.publish(advertised(port.address()));
        return Optional.of(port);
    }

    /** Where clients on other machines reach a port of this server. */
    private String advertised(InetSocketAddress port) {
        return Addresses.text(
                port.getAddress().isAnyLocalAddress()
                        ? InetSocketAddress.createUnresolved(
                                config.members().get(config.id()).getHostString(), port.getPort())
                        : port);
    }

    private Administration administration() {
        return new Administration(config, membership, background);
    }

    /** The size of the data folder. Files that are deleted meanwhile do not count. */
    private long diskBytes() {
        try (Stream<Path> files = Files.walk(config.data())) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{}: cannot tell the size of {}", config.id(), config.data(), e);
            return 0;
        }
    }

    static String version() {
        return Optional.ofNullable(Server.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    /** Closes everything that was opened so far. */
    void undo() {
        background.shutdown();
        metrics.close();
        storage.close();
    }
}
