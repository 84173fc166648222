package dev.quorate.server;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.Submission;
import dev.quorate.server.admin.Response;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.members.ClientAddresses;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Participant;
import dev.quorate.server.members.ReplicaNetwork;
import dev.quorate.server.members.Roster;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.operators.BackupRequests;
import dev.quorate.server.operators.ClusterView;
import dev.quorate.server.operators.MemberRequests;
import dev.quorate.server.operators.OperatorRequests;
import dev.quorate.server.peers.Peers;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Bookmarks;
import dev.quorate.server.replica.ClusterQuota;
import dev.quorate.server.replica.ClusterUpgrade;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.StateComparison;
import dev.quorate.server.replica.Tracer;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.service.ForwardingService;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Recovered;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.turns.BackgroundTask;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A whole server but its sockets, its threads and its clock. {@link Server} adds those of this machine, and the simulation
 * adds its own.
 */
public final class ServerParts {
    private static final Logger LOG = LoggerFactory.getLogger(ServerParts.class);

    final ServerConfig config;
    private final Host host;
    private final ExecutorService changes = Executors.newCachedThreadPool(
            new ThreadFactoryBuilder().setDaemon(true).setNameFormat("members").build());
    private final ClusterQuota quota;
    final AppliedState<?, ?> machine;

    /** The cluster as ZooKeeper's clients use it, if the server serves them. */
    final Optional<ForwardingService<Transaction, Outcome, dev.quorate.zookeeper.State>> tree;

    /** The cluster as etcd's clients use it, if the server serves them. */
    final Optional<ForwardingService<Submission, dev.quorate.etcd.Answer, dev.quorate.etcd.State>> keys;

    final Mailbox<Input> mailbox;
    final ReplicaNetwork peers;
    final Membership membership;
    final StateComparison comparison;
    final Bookmarks bookmarks;
    private final ClusterUpgrade upgrade;
    final ClientAddresses addresses;
    final Participant participant;
    final MemberRequests members;
    final OperatorRequests operators;

    /** Opened again when this server takes the place of another one. */
    volatile Storage storage;

    /**
     * Opens the data folder and restores the replica from it.
     *
     * @throws UsageException if the folder cannot be used; nothing is left open
     */
    public ServerParts(ServerConfig config, Host host) {
        this.config = config;
        this.host = host;
        quota = new ClusterQuota(config.id(), config.replica().budget().quota(), this::voters);
        storage = open();

        mailbox = config.replica().mailbox();
        peers = new ReplicaNetwork(config.members());
        tree = config.zookeeper().map(port -> service(new TreeMachine(), port.tickMillis()));
        keys = config.etcd().map(port -> service(new EtcdMachine(), EtcdPort.TICK_MILLIS));
        machine = service().machine();
        try {
            membership = restoreMembership();
            comparison = new StateComparison(
                    config.id(),
                    () -> membership.roster().present().keySet(),
                    () -> membership.connected().stream()
                            .filter(membership::takesPart)
                            .toList(),
                    machine,
                    quota,
                    peers);
            addresses = new ClientAddresses(
                    config.id(), () -> membership.roster().present().keySet(), peers);
            bookmarks = new Bookmarks(
                    machine,
                    storage.bookmark(),
                    mark -> storage.saveBookmark(mark),
                    new BackgroundTask<>(host.background(), mailbox::wake));
            upgrade = new ClusterUpgrade(
                    () -> replica().status(),
                    bookmarks::cluster,
                    membership::unremoved,
                    membership::connected,
                    host.random());
            participant = new Participant(membership, mailbox, silent(), this::begin);
        } catch (DiskException | DiskFullException e) {
            storage.close();
            throw new UsageException(e);
        }
        members = new MemberRequests(membership, participant, membership::connected);
        BackupRequests backups =
                new BackupRequests(config.cluster(), service(), host.millis().getAsLong());
        operators = new OperatorRequests(members, backups, this::standing, bookmarks::cluster);
    }

    private Set<NodeId> voters() {
        return participant
                .configuration()
                .map(now -> now.voters().stream().map(NodeNames::server).collect(Collectors.toSet()))
                .orElseGet(() -> membership.roster().founders());
    }

    Response.ServerStatus standing() {
        return new Response.ServerStatus(
                participant.status(),
                membership.connected(),
                version(),
                membership.trouble(),
                membership.hasJoined(),
                host.load().get());
    }

    private <C, A, S> ForwardingService<C, A, S> service(ClientMachine<C, A, S> rules, int tickMillis) {
        return new ForwardingService<>(
                rules,
                config.id(),
                mailbox,
                peers,
                () -> participant.status(),
                tickMillis,
                quota,
                config.replica().budget(),
                host.random()::nextLong,
                host.millis());
    }

    private ForwardingService<?, ?, ?> service() {
        return tree.isPresent() ? tree.get() : keys.orElseThrow();
    }

    private Storage open() {
        try {
            Storage storage = Storage.open(
                    host.disk(),
                    config.data(),
                    new FolderIdentity(config.cluster(), config.id().name(), config.kind()),
                    host.storage(),
                    format -> SupportedProtocols.migration(config.protocol(), format));
            reportLoss(config, storage.recovered());
            return storage;
        } catch (DiskException | DiskFullException | IllegalArgumentException e) {
            throw new UsageException(e);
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

    private Membership restoreMembership() {
        Member own = new Member(0, storage.identity(), Addresses.text(config.ownAddress()), 0);
        Optional<Roster> saved = storage.members().map(Roster::decode);
        if (saved.isEmpty() && storage.recovered().last() > 0) {
            throw new DiskException("data folder " + config.data() + " has a log, but no file 'members';"
                    + " restore that file, or replace this server as if its disk was empty");
        }
        if (isFixed(adapter(config.members().keySet()))
                && saved.isPresent()
                && !saved.get().founders().equals(config.members().keySet())) {
            throw new DiskException("this cluster consists of the servers "
                    + Roster.names(saved.get().founders())
                    + ", and " + config.protocol() + " cannot change them; this server was started for "
                    + Roster.names(config.members().keySet()));
        }
        return new Membership(
                config.id(),
                config.tls().isPresent(),
                new Roster(config.members().keySet(), Map.of(config.id(), own)),
                saved,
                peers,
                roster -> storage.saveMembers(roster.encode()),
                host.background(),
                mailbox);
    }

    private <S> boolean isFixed(ProtocolAdapter<S, ?, ?> adapter) {
        return adapter.features()
                .configuration(adapter.protocol().initial(config.id()))
                .isEmpty();
    }

    /** The status of a server that does not take part. */
    private ReplicaStatus silent() {
        return new ReplicaStatus(config.id(), config.protocol(), Optional.empty(), 0, 0, 0, 0, 0, 0, List.of());
    }

    private ProtocolAdapter<?, ?, ?> adapter(Set<NodeId> founders) {
        return SupportedProtocols.named(
                config.protocol(), founders, host.paxosWindow(), host.random()::nextLong, machine::condense);
    }

    private Replica<?, ?, ?> begin(Roster roster) {
        try {
            return begin(roster, adapter(roster.founders()));
        } catch (DiskFullException e) {
            // There is no replica yet that could take a turn back.
            throw new DiskException(requireNonNull(e.getMessage()), e);
        }
    }

    private <S, E, M> Replica<S, E, M> begin(Roster roster, ProtocolAdapter<S, E, M> adapter) {
        Member self = roster.entry(config.id());
        NodeId node = roster.node(config.id());
        Tracer<S, E, M> tracer =
                config.tracing().tracer(node, adapter, config.machine().name());
        if (self.isSuccessor() && storage.recovered().last() == 0) {
            if (!isFixed(adapter)) {
                throw new DiskException("data folder " + config.data() + " was admitted by an earlier release, and has"
                        + " no log yet; empty it, and run `quorate admin replace " + config.id() + "`");
            }
            Replica.replace(node, adapter, storage, self.term(), tracer);
            storage.close();
            storage = open();
        }
        return new Replica<>(
                node,
                adapter,
                mailbox,
                storage,
                SnapshotStore.open(host.disk(), config.data(), host.pace().get()),
                machine,
                peers,
                List.of(membership, comparison, upgrade, bookmarks, addresses, service()),
                this::writeLog,
                host.background(),
                host.pace().get(),
                tracer,
                new SplittableRandom(host.random().nextLong()),
                host.millis(),
                config.replica());
    }

    private void writeLog(Runnable task) {
        host.diskThread().execute(() -> {
            long before = storage.synced();
            task.run();
            if (storage.synced() > before) {
                host.batch().accept(storage.synced() - before);
            }
        });
    }

    /** See {@link Server#found}. */
    public void found() {
        membership.found(any -> true);
    }

    /** Knows the other servers, and receives what arrives from them. */
    public Membership membership() {
        return membership;
    }

    /** Answers the request of an operator, without a socket. */
    public void asked(byte[] request, Consumer<byte[]> answer) {
        operators.take(request, any -> Optional.empty(), Runnable::run, answer);
    }

    /** Connects to the other servers. Must be called before the first turn. */
    public void sendBy(Peers network) {
        peers.sendBy(network, true);
        membership.connect();
    }

    /** The work of the replica's thread. */
    public Turns replica() {
        return participant;
    }

    /** The replicated state. Only for the replica's thread. */
    public AppliedState<?, ?> machine() {
        return machine;
    }

    /** Serves etcd's clients by these methods, without a socket. */
    public void serve(Methods methods, FrontEndHost frontEnd) {
        EtcdPort.serve(methods, keys.orElseThrow(), view(), frontEnd, host.background());
        addresses.publish(Addresses.text(config.etcd().orElseThrow().bind()));
    }

    /** Serves ZooKeeper's clients, without a socket. */
    public ClientPort serve(FrontEndHost frontEnd) {
        ClientPort.Config own = config.zookeeper().orElseThrow();
        ClientPort port = new ClientPort(own, tree.orElseThrow(), view(), frontEnd);
        port.start(own.bind());
        return port;
    }

    /** Interrupts the changes of the members that clients have asked for. Without this server, they might wait a minute. */
    void stopChanges() {
        changes.shutdownNow();
    }

    ServerView view() {
        return new ClusterView(
                config.access(),
                membership,
                participant,
                bookmarks::cluster,
                addresses,
                changes,
                new Semaphore(ClusterView.MAX_OPERATIONS));
    }

    static String version() {
        return Optional.ofNullable(Server.class.getPackage().getImplementationVersion())
                .orElse("development");
    }
}
