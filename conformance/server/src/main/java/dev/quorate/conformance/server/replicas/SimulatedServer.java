package dev.quorate.conformance.server.replicas;

import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.Host;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.ServerParts;
import dev.quorate.server.UsageException;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.Envelope;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.zookeeper.ClientPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A machine in a {@link ClusterSimulation}. It has a disk, and runs the {@link ServerParts} of a real server. The process
 * can crash and start again.
 */
final class SimulatedServer {
    /** The size of a file of the log. */
    static final int SEGMENT_BYTES = 1 << 16;

    private static final Path FOLDER = Path.of("/data");

    /** The time of day at which every run begins. */
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    final NodeId id;
    final int number;

    private final Environment environment;
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final Agreement agreement;
    private final TracedProtocol protocol;
    private final boolean servesZooKeeper;
    private FaultyDisk disk;
    private Durability durability = new Durability();
    private Optional<Life> life = Optional.empty();
    private Optional<Unmounted> unmounted = Optional.empty();

    private record Unmounted(FaultyDisk disk, Durability durability) {}

    /** For each set of voters, the last time at which this server has led with it. */
    private final Map<Set<NodeId>, Long> ledWith = new HashMap<>();

    /** Whether nobody may start it. */
    private boolean isOff;

    private boolean hasBegun;
    private final boolean foundsByItself;

    /** How many of the first servers are in its start command. */
    private int listed;

    SimulatedServer(
            int number,
            int founders,
            TracedProtocol protocol,
            boolean servesZooKeeper,
            Environment environment,
            SimulatedNetwork network,
            Agreement agreement,
            SplittableRandom random) {
        this.number = number;
        foundsByItself = founders == protocol.nodes().size();
        listed = Math.max(founders, number + 1);
        this.protocol = protocol;
        this.servesZooKeeper = servesZooKeeper;
        this.environment = environment;
        this.network = network;
        this.agreement = agreement;
        this.random = random;
        id = protocol.nodes().get(number);
        disk = new FaultyDisk(random.nextLong());
    }

    /** The server from a start until the next crash. */
    final class Life {
        final SimulatedProcess process = new SimulatedProcess(environment, random, SimulatedServer.this::down);
        final SimulatedThread frontEnd = new SimulatedThread(process);
        final BackgroundWork background = new BackgroundWork(process, random);
        final DiskThread diskThread = new DiskThread(
                process, () -> random.nextLong(1, 100 + environment.profile().micros(ServerSettings.FSYNC)));
        final Methods etcd = new Methods();
        final Optional<ClientPort> zookeeper;
        final ServerParts parts;
        private final SimulatedNetwork.Endpoint sockets;

        /** The time of the next turn. */
        private long due = Long.MAX_VALUE;

        /** After its disk has failed a turn, the others must get the time for an election without this server. */
        private long staysOutUntil;

        private Life() {
            SplittableRandom own = random.split();
            LongSupplier millis = () -> EPOCH_MILLIS + process.now() / 1000;
            parts = new ServerParts(
                    config(),
                    new Host(
                            disk,
                            new dev.quorate.server.storage.Options(SEGMENT_BYTES, 1 << 14, 1 << 24, own::nextLong),
                            paxosWindow(),
                            diskThread,
                            background,
                            () -> background,
                            own,
                            millis,
                            durability::synced,
                            () -> new Response.Load(0, 0, 0)));
            sockets = network.open(number, listed, process, parts.membership(), this::sends);
            parts.sendBy(sockets);
            if (foundsByItself && !hasBegun) {
                parts.found();
            }
            FrontEndHost host = new FrontEndHost(frontEnd, own, millis);
            zookeeper = servesZooKeeper ? Optional.of(parts.serve(host)) : Optional.empty();
            if (!servesZooKeeper) {
                parts.serve(etcd, host);
            }
            parts.replica().mailbox().onWake(this::wake);
            frontEnd.execute(this::wake);
        }

        private void sends(byte[] message) {
            Decoder in = new Decoder(ByteBuffer.wrap(message));
            Service.Kind kind = Service.Kind.read(in);
            if (kind == Service.Kind.PROTOCOL) {
                durability.sends(id, Envelope.readClock(in));
                if (process.now() < staysOutUntil) {
                    throw new Violation(
                            "SickStaysOut", "a server that cannot write takes part again at once", "at " + id);
                }
            } else if (kind == Service.Kind.STALLS) {
                environment.statistics.count("messages about a stall");
            }
        }

        ReplicaStatus status() {
            return parts.replica().status();
        }

        /** Gives the server an operator's request. Empty if it does not answer at once. */
        Optional<Response> ask(Request request) {
            List<Response> answers = new ArrayList<>();
            parts.asked(
                    Wire.write(request),
                    answer -> answers.add(Wire.answer(answer).response()));
            return answers.stream().findFirst();
        }

        /** Stops all threads for ever. */
        void end() {
            process.end();
            background.abandon();
        }

        void wake() {
            turnIn(random.nextLong(1, 200));
        }

        private void turnIn(long micros) {
            long time = environment.now() + micros;
            if (time < due) {
                due = time;
                process.in(micros, () -> {
                    if (due == time) {
                        due = Long.MAX_VALUE;
                        turn();
                    }
                });
            }
        }

        private void noteVoters() {
            if (status().leads()) {
                Optional<Set<NodeId>> voters = parts.replica().configuration().map(Configuration::voters);
                ledWith.put(voters.orElseGet(() -> Set.copyOf(protocol.nodes())), environment.now());
            }
        }

        private void turn() {
            long now = process.now();
            long undone = durability.undone;
            long next;
            noteVoters();
            parts.replica().mailbox().listen();
            try {
                next = parts.replica().turn(now);
            } catch (DiskException | UsageException e) {
                refused(e);
                down();
                return;
            }
            if (durability.undone > undone) {
                staysOutUntil = now + ClusterSimulation.ELECTION_TIMEOUT;
            }
            noteVoters();
            durability.shows(status());
            agreement.reached(id, parts.machine());
            hasBegun |= status().leader().isPresent();
            if (zookeeper.filter(port -> port.faults() > 0).isPresent()) {
                throw new Violation("NoInternalError", "the front end has thrown an exception", "at " + id);
            }
            if (next != Long.MAX_VALUE) {
                // A turn takes some time itself.
                turnIn(Math.max(next - now, random.nextLong(1, 300)));
            }
        }
    }

    /** Writes all servers into its start command. */
    void listAll() {
        listed = protocol.nodes().size();
    }

    private ServerConfig config() {
        Map<NodeId, InetSocketAddress> members = new TreeMap<>();
        protocol.nodes()
                .subList(0, listed)
                .forEach(node -> members.put(node, Transport.Config.local(7101 + members.size())));
        InetSocketAddress own = members.get(id);
        ServerConfig config = ServerConfig.of(id, members, FOLDER, protocol.name(), own)
                .withReplica(limits())
                .withTracing(protocol.tracing().orElse(durability));
        return servesZooKeeper
                ? config.withZooKeeper(ClientPort.Config.of(own, Optional.empty(), Optional.empty())
                        .withConnectionsPerAddress(ClientPort.MAX_CONNECTIONS))
                : config;
    }

    /** The limits of a real server, or so low that short runs reach them. */
    private ReplicaOptions limits() {
        int every = (int) environment.settings.get(ServerSettings.COMPACT_EVERY);
        int applied = (int) environment.settings.get(ServerSettings.APPLIED);
        // The state that many writes leave would take many seconds to send in tiny pieces.
        boolean isLarge = environment.settings.get(ServerSettings.BACKLOG) > 0
                || environment.settings.get(ServerSettings.BIT_ROT) > 0
                || environment.settings.get(ServerSettings.SICK) > 0;
        int pieceBytes = isLarge ? 1 << 15 : 200;
        ReplicaOptions limits = every == 0
                ? ReplicaOptions.DEFAULT
                : new ReplicaOptions(64, 1 << 16, 1000, Math.max(2, every), every / 4, pieceBytes);
        // With a quota, the log is kept for a server that catches up. Other runs need compaction to race with that.
        limits = environment.settings.get(ServerSettings.SICK) > 0 ? limits.withQuota(64 << 20) : limits;
        // No spec explains a log that does not begin at the beginning.
        long headStart = protocol.folder().isPresent() ? 0 : (long) environment.settings.get(Setting.HEAD_START);
        return (applied == 0 ? limits : limits.withApplied(applied)).withHeadStart(headStart);
    }

    /**
     * A real server usually keeps a window of its log. Suppose that only the log were scaled down. After a mere restart, a
     * server would need a snapshot, and perhaps from a slow disk.
     */
    private int paxosWindow() {
        return environment.settings.get(ServerSettings.SLOW_DISKS) > 0 ? 8 : SupportedProtocols.PAXOS_WINDOW;
    }

    /** The process, unless it is down. */
    Optional<Life> life() {
        return life;
    }

    /** Whether the server has ever had a leader. Then it has saved who the members are. */
    boolean hasBegun() {
        return hasBegun;
    }

    long usedBytes() {
        return disk.usedBytes();
    }

    /** Whether the disk has refused a write since its limit was set. */
    boolean hasRunOut() {
        return disk.hasRunOut();
    }

    /** A refused snapshot is not enough. The log may have space for many seconds, in which the server leads as before. */
    boolean isOutOfSpace() {
        return hasRunOut() && life.map(up -> up.parts.replica().isImpaired()).orElse(true);
    }

    boolean leads() {
        return life.filter(up -> up.status().leads()).isPresent();
    }

    /** The sets of voters with which this server has led since a time. */
    Stream<Set<NodeId>> votersSince(long time) {
        return ledWith.keySet().stream().filter(voters -> ledWith.get(voters) >= time);
    }

    /** Starts the process, unless it runs or is switched off. */
    void start() {
        if (life.isPresent() || isOff) {
            return;
        }
        disk.boot();
        try {
            life = Optional.of(new Life());
        } catch (Crash e) {
            down();
        } catch (DiskException | DiskFullException | UsageException e) {
            refused(e);
            down();
        }
    }

    /** A disk that fails or is full ends the process. Any other reason is a bug: the disk has kept its promises. */
    private void refused(RuntimeException why) {
        Throwable cause = why;
        while (!(cause instanceof IOException || cause instanceof DiskFullException)) {
            cause = cause.getCause();
            if (cause == null) {
                throw why instanceof UsageException && why.getCause() instanceof DiskException inner ? inner : why;
            }
        }
        environment.statistics.count("disks that failed");
        disk.crash(DiskFault.KILL);
    }

    /** Crashes the process, at once or in one of the next steps of its disk. */
    void crash(DiskFault fault, int steps) {
        if (life.isPresent() && steps > 0) {
            disk.plan(disk.steps() + steps, fault);
        } else if (life.isPresent()) {
            disk.crash(fault);
            down();
        }
    }

    /** Kills the process, and keeps it down; or lets it start again. */
    void switchOff(boolean off) {
        isOff = off;
        if (off) {
            crash(DiskFault.KILL, 0);
        }
        start();
    }

    /** Ends the process, and gives the machine an empty disk. */
    void loseDisk() {
        crash(DiskFault.KILL, 0);
        disk = new FaultyDisk(random.nextLong());
        durability = new Durability();
    }

    /** Ends the process, and mounts the disk that this method has taken out last; at first an empty one. */
    void swapDisk() {
        Optional<Unmounted> earlier = unmounted;
        unmounted = Optional.of(new Unmounted(disk, durability));
        loseDisk();
        earlier.ifPresent(other -> {
            disk = other.disk();
            durability = other.durability();
        });
    }

    /** Flips one bit in each complete snapshot; if the fault lasts, also in each that the server writes later. */
    void damageSnapshots(boolean lasts) {
        Path folder = FOLDER.resolve("snapshots");
        for (String name : disk.list(folder)) {
            if (Character.isDigit(name.charAt(0))) {
                disk.spoil(folder.resolve(name));
            }
        }
        if (lasts) {
            disk.spoilEach(folder.resolve("written"));
        }
    }

    /** Limits the free space on the disk to {@code more} bytes. */
    void limitDisk(long more) {
        disk.limitTo(more == Long.MAX_VALUE ? more : disk.usedBytes() + more);
    }

    /** Lets the background tasks of this process read as slowly as they write. */
    void paceReads() {
        disk.onRead(life.orElseThrow().background::take);
    }

    /** Lets every write fail for lack of space. */
    void refuseWrites() {
        disk.limitTo(0);
    }

    /** Ends the faults that are still waiting to strike. */
    void repair() {
        limitDisk(Long.MAX_VALUE);
        disk.cancelFaults();
        life.ifPresent(up -> {
            up.diskThread.repair();
            up.background.repair();
        });
    }

    /** A supervisor starts the process again. Half of the restarts come before the others have noticed. */
    private void down() {
        environment.statistics.count("crashes");
        life.ifPresent(up -> {
            up.end();
            up.sockets.close();
        });
        life = Optional.empty();
        environment.agenda.in(
                environment.about(random.nextBoolean() ? Setting.DELAY : Setting.CRASH_FOR, random) + 1000,
                this::start);
    }
}
