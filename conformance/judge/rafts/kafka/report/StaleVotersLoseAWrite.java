import java.io.File;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.internal.*;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.*;
import org.apache.kafka.raft.internals.*;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.server.util.timer.SystemTimer;
import org.apache.kafka.snapshot.*;

/** A node that has truncated its log misses changes of voters. The argument "control" omits the truncated records. */
public class StaleVotersLoseAWrite {
    static final int A = 1, B = 2, C = 3, D = 4, E = 5;
    static final Set<Integer> ALL = Set.of(A, B, C, D, E);
    static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    static final SupportedVersionRange VERSIONS = new SupportedVersionRange((short) 0, (short) 1);
    static final Replica[] nodes = new Replica[E + 1];

    /** Only connected nodes reach each other, and only the candidate's requests for votes arrive. */
    record Network(int candidate, Set<Integer> connected) {
        boolean delivers(int from, int to, ApiMessage message) {
            return connected.containsAll(List.of(from, to))
                    && (from == candidate || !(message instanceof VoteRequestData));
        }
    }

    static volatile Network network = new Network(A, Set.of());

    public static void main(String[] args) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> giveUp(e));
        for (int id : ALL) nodes[id] = new Replica(id);
        Replica a = nodes[A], b = nodes[B];
        network = new Network(A, ALL);
        a.write("w");
        for (int id : ALL) await(() -> nodes[id].applied.contains("w"));

        // A is cut off and appends records. The others elect B.
        network = new Network(B, Set.of(B, C, D, E));
        if (!List.of(args).contains("control")) {
            long last = a.append(Collections.nCopies(10, "uncommitted"));
            await(() -> a.client.logEndOffset() > last);
        }
        await(b::leads);

        // A returns and truncates these records. D and E are cut off and removed. A stores both removals.
        network = new Network(B, Set.of(A, B, C));
        b.remove(D);
        b.remove(E);
        await(() -> a.client.logEndOffset() == b.client.logEndOffset());

        // Two of the three voters commit x.
        network = new Network(B, Set.of(B, C));
        b.write("x");

        // A reaches only the two removed nodes.
        network = new Network(A, Set.of(A, D, E));
        if (!within(15, a::leads)) exit(0, "A lacks the write x, and was not elected.");
        a.write("y");
        if (a.applied.contains("x")) exit(0, "No committed write was lost.");
        exit(1, "The write x was committed, but the next leader has only " + a.applied + ".");
    }

    /** A client with its real log, state file, clock and thread. Only the network is replaced. */
    static class Replica implements RaftClient.Listener<String>, NetworkChannel {
        final List<String> applied = new CopyOnWriteArrayList<>();
        final AtomicInteger requests = new AtomicInteger();
        final KafkaRaftClient<String> client;
        final int id;
        volatile LeaderAndEpoch leader = LeaderAndEpoch.UNKNOWN;

        Replica(int id) throws Exception {
            this.id = id;
            TopicPartition partition = new TopicPartition("__cluster_metadata", 0);
            File folder = Files.createDirectory(
                            Files.createTempDirectory("kraft").resolve(partition.toString()))
                    .toFile();
            format(folder);
            KafkaScheduler scheduler = new KafkaScheduler(1);
            scheduler.startup();
            var config = new MetadataLogConfig(new AbstractConfig(MetadataLogConfig.CONFIG_DEF, Map.of()));
            client = new KafkaRaftClient<>(
                    OptionalInt.of(id),
                    key(id).directoryId().orElseThrow(),
                    new StringSerde(),
                    this,
                    KafkaRaftLog.createLog(
                            partition, Uuid.METADATA_TOPIC_ID, folder, Time.SYSTEM, scheduler, config, id),
                    Time.SYSTEM,
                    new TimingWheelExpirationService(new SystemTimer("timer")),
                    new LogContext(),
                    true,
                    "test",
                    ALL.stream().map(node -> address(node)).toList(),
                    endpoints(id),
                    VERSIONS,
                    new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of())));
            client.initialize(
                    Map.of(), new FileQuorumStateStore(new File(folder, "quorum-state")), new Metrics(), any -> {});
            client.register(this);
            new KafkaRaftClientDriver<>(client, "node" + id, (what, e) -> giveUp(e), new LogContext()).start();
        }

        boolean leads() {
            return leader.isLeader(id);
        }

        long append(List<String> records) throws Exception {
            await(this::leads);
            long last = client.prepareAppend(leader.epoch(), records);
            client.schedulePreparedAppend();
            return last;
        }

        void write(String value) throws Exception {
            append(List.of(value));
            await(() -> applied.contains(value));
        }

        void remove(int voter) throws Exception {
            ApiMessage request = RaftUtil.removeVoterRequest("test", key(voter));
            await(() -> ((RemoveRaftVoterResponseData) handle(request).get(60, TimeUnit.SECONDS)).errorCode() == 0);
        }

        CompletableFuture<ApiMessage> handle(ApiMessage request) {
            var inbound = new RaftRequest.Inbound(
                    LISTENER, 0, request.highestSupportedVersion(), request, Time.SYSTEM.milliseconds());
            return client.handle(inbound)
                    .thenApply(response -> inMemory(response.data()))
                    .toCompletableFuture();
        }

        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            int to = request.destination().port();
            ApiMessage data = request.data();
            ApiMessage lost = RaftUtil.errorResponse(ApiKeys.forId(data.apiKey()), Errors.BROKER_NOT_AVAILABLE);
            return (network.delivers(id, to, data) ? nodes[to].handle(data) : CompletableFuture.completedFuture(lost))
                    .thenApply(answer -> network.delivers(to, id, answer) ? answer : lost)
                    .thenApply(
                            answer -> new RaftResponse.Inbound(request.correlationId(), answer, request.destination()));
        }

        public int newCorrelationId() {
            return requests.incrementAndGet();
        }

        public ListenerName listenerName() {
            return LISTENER;
        }

        public void close() {}

        public void handleLeaderChange(LeaderAndEpoch next) {
            leader = next;
        }

        public void handleCommit(BatchReader<String> reader) {
            reader.forEachRemaining(batch -> applied.addAll(batch.records()));
            reader.close();
        }

        public void handleLoadSnapshot(SnapshotReader<String> reader) {
            reader.close();
        }

        public void handleLoadBootstrap(SnapshotReader<String> reader) {
            reader.close();
        }
    }

    /** The answer to a fetch points into the leader's file. A socket would copy these bytes. */
    static ApiMessage inMemory(ApiMessage answer) {
        if (answer instanceof FetchResponseData fetch) {
            var partition = fetch.responses().get(0).partitions().get(0);
            if (partition.records() instanceof FileRecords file) {
                ByteBuffer bytes = ByteBuffer.allocate(file.sizeInBytes());
                file.batches().forEach(batch -> batch.writeTo(bytes));
                partition.setRecords(MemoryRecords.readableRecords(bytes.flip()));
            }
        }
        return answer;
    }

    /** Stores the first voters, as {@code kafka-storage format --initial-controllers} does. */
    static void format(File folder) {
        Map<Integer, VoterSet.VoterNode> voters = new HashMap<>();
        for (int id : ALL) voters.put(id, VoterSet.VoterNode.of(key(id), endpoints(id), VERSIONS));
        try (var writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(FileRawSnapshotWriter.create(folder.toPath(), Snapshots.BOOTSTRAP_SNAPSHOT_ID))
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
                .build(new StringSerde())) {
            writer.freeze();
        }
    }

    static ReplicaKey key(int id) {
        return ReplicaKey.of(id, new Uuid(1, id));
    }

    static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("node", id);
    }

    static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    static void await(Callable<Boolean> condition) throws Exception {
        if (!within(60, condition)) throw new TimeoutException();
    }

    static boolean within(int seconds, Callable<Boolean> condition) throws Exception {
        for (int tries = 0; tries < seconds * 50; tries++) {
            if (condition.call()) return true;
            Thread.sleep(20);
        }
        return false;
    }

    static RuntimeException giveUp(Throwable cause) {
        cause.printStackTrace();
        exit(2, "The test could not reach a verdict.");
        return new IllegalStateException(cause);
    }

    static void exit(int status, String verdict) {
        System.out.println(verdict);
        System.exit(status);
    }
}
