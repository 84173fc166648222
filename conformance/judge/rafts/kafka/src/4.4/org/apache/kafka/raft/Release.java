package org.apache.kafka.raft;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.MockTime;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;
import org.apache.kafka.snapshot.SnapshotReader;
import org.apache.kafka.snapshot.Snapshots;

/** A replica of Kafka 4.4, with dynamic voters. The port of each node is its number. */
final class Release implements Replica, RaftClient.Listener<String> {
    static final boolean HAS_ALL_FEATURES = true;

    private static final String CLUSTER = "cluster";
    private static final ListenerName LISTENER = MockNetworkChannel.LISTENER_NAME;
    private static final SupportedVersionRange VERSIONS = new SupportedVersionRange((short) 0, (short) 1);

    /** The library's own pool allocates 8 MB for each batch. */
    private static final MemoryPool POOL = new BatchMemoryPool(1, 1024) {
        @Override
        public ByteBuffer tryAllocate(int size) {
            return ByteBuffer.allocate(1024);
        }

        @Override
        public void release(ByteBuffer buffer) {}
    };

    private final Settings settings;
    private final Server server;
    private final QuorumConfig config;
    private final MockLog log = new MockLog(PARTITION, Uuid.METADATA_TOPIC_ID, new LogContext()) {
        /** Unlike the real log, an empty MockLog takes a new snapshot for its own end, unless it has no epoch. */
        @Override
        public boolean truncateToLatestSnapshot() {
            if (readBatches(startOffset(), OptionalLong.empty()).isEmpty()) {
                truncateTo(highWatermark().offset());
            }
            return super.truncateToLatestSnapshot();
        }
    };
    private final QuorumStateStore store = new MockQuorumStateStore() {
        @Override
        public void writeElectionState(ElectionState state, KRaftVersion version) {
            super.writeElectionState(state, version);
            server.saved(state.epoch(), state.hasVoted() ? state.votedKey().id() : 0, state.hasLeader());
        }
    };
    private final NetworkChannel channel = new MockNetworkChannel() {
        @Override
        public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
            CompletableFuture<ApiMessage> response = new CompletableFuture<>();
            server.call(request.destination().port(), request.data(), response::complete);
            return response.thenApply(
                    data -> new RaftResponse.Inbound(request.correlationId(), data, request.destination()));
        }
    };

    private MockTime time;
    private KafkaRaftClient<String> client;
    private OffsetAndEpoch applied;

    Release(Settings settings, Server server) {
        this.settings = settings;
        this.server = server;
        Map<String, Integer> values = Map.of(QuorumConfig.QUORUM_LINGER_MS_CONFIG, settings.linger());
        config = new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, values, false));
        if (settings.voters().contains(settings.id())) {
            format();
        }
    }

    /** Does what {@code kafka-storage format --initial-controllers} does. */
    private void format() {
        Map<Integer, VoterSet.VoterNode> voters = new HashMap<>();
        settings.voters().forEach(id -> voters.put(id, VoterSet.VoterNode.of(key(id), endpoints(id), VERSIONS)));
        try (var writer = new RecordsSnapshotWriter.Builder()
                .setRawSnapshotWriter(log.createNewSnapshotUnchecked(Snapshots.BOOTSTRAP_SNAPSHOT_ID)
                        .orElseThrow())
                .setMemoryPool(POOL)
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(VoterSet.fromMap(voters)))
                .build(new StringSerde())) {
            writer.freeze();
        }
    }

    private static ReplicaKey key(int id) {
        return ReplicaKey.of(id, new Uuid(1, id));
    }

    private static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("node", id);
    }

    private static Endpoints endpoints(int id) {
        return Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id)));
    }

    @Override
    public void start() {
        log.reopen();
        time = new MockTime(0, 0, 0);
        applied = Snapshots.BOOTSTRAP_SNAPSHOT_ID;
        int id = settings.id();
        client = new KafkaRaftClient<>(
                OptionalInt.of(id),
                key(id).directoryId().orElseThrow(),
                new StringSerde(),
                channel,
                new MockMessageQueue(),
                log,
                POOL,
                time,
                new MockExpirationService(time),
                FETCH_WAIT,
                true,
                CLUSTER,
                settings.nodes().stream().map(Release::address).toList(),
                endpoints(id),
                VERSIONS,
                new LogContext(),
                settings.random(),
                config);
        client.initialize(Map.of(), store, new Metrics(time), ignored -> {});
        client.register(this);
    }

    @Override
    public void handleCommit(BatchReader<String> reader) {
        try (reader) {
            reader.forEachRemaining(batch -> {
                for (int k = 0; k < batch.records().size(); k++) {
                    server.apply(batch.baseOffset() + k, batch.records().get(k));
                }
                applied = new OffsetAndEpoch(batch.lastOffset() + 1, batch.epoch());
            });
        }
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<String> reader) {
        try (reader) {
            reader.forEachRemaining(batch -> batch.forEach(server::load));
            applied = reader.snapshotId();
        }
    }

    @Override
    public void handleLoadBootstrap(SnapshotReader<String> reader) {
        reader.close();
    }

    @Override
    public void sleep(long milliseconds) {
        time.sleep(milliseconds);
    }

    @Override
    public void poll() {
        client.poll();
    }

    @Override
    public void handle(ApiMessage request, Consumer<ApiMessage> reply) {
        if (request instanceof ApiVersionsRequestData) {
            // A leader asks a new voter, whose server answers without the client.
            ApiVersionsResponseData response = new ApiVersionsResponseData();
            response.supportedFeatures()
                    .add(new ApiVersionsResponseData.SupportedFeatureKey()
                            .setName(KRaftVersion.FEATURE_NAME)
                            .setMaxVersion(VERSIONS.max()));
            reply.accept(response);
        } else {
            client.handle(new RaftRequest.Inbound(
                            LISTENER, 0, request.highestSupportedVersion(), request, time.milliseconds()))
                    .thenAccept(response -> reply.accept(response.data()));
        }
    }

    @Override
    public void append(String command) {
        if (client.quorum().isLeader()) {
            server.accepted(client.prepareAppend(client.quorum().epoch(), List.of(command)), command);
            client.schedulePreparedAppend();
        }
    }

    @Override
    public void snapshot(String state) {
        if (applied.offset() > 0) {
            client.createSnapshot(applied, 0).ifPresent(writer -> {
                try (writer) {
                    writer.append(List.of(state));
                    writer.freeze();
                }
                log.deleteBeforeSnapshot(applied);
            });
        }
    }

    @Override
    public void resign() {
        if (client.quorum().isLeader()) {
            client.resign(client.quorum().epoch());
        }
    }

    @Override
    public void changeVoters(int node, boolean joins) {
        ApiMessage request = joins
                ? RaftUtil.addVoterRequest(CLUSTER, REQUEST_TIMEOUT, key(node), endpoints(node), true)
                : RaftUtil.removeVoterRequest(CLUSTER, key(node));
        handle(request, response -> {});
    }

    @Override
    public long endOffset() {
        return log.endOffset().offset();
    }

    @Override
    public long flushedOffset() {
        return log.firstUnflushedOffset();
    }

    @Override
    public LogFetchInfo read(long offset) {
        return log.read(offset, Isolation.UNCOMMITTED, Integer.MAX_VALUE);
    }

    @Override
    public Optional<Snapshot> latestSnapshot() {
        return log.latestSnapshotId().map(id -> new Snapshot(id.offset(), id.epoch()));
    }

    @Override
    public List<Integer> voters(ByteBuffer key, ByteBuffer value) {
        return ControlRecordType.parse(key) == ControlRecordType.KRAFT_VOTERS
                ? List.copyOf(VoterSet.fromVotersRecord(ControlRecordUtils.deserializeVotersRecord(value))
                        .voterIds())
                : List.of();
    }

    @Override
    public int candidateEpoch(VoteRequestData.PartitionData request) {
        return request.preVote() ? 0 : request.replicaEpoch();
    }

    @Override
    public Fetched fetched(FetchResponseData response) {
        var data = response.responses().get(0).partitions().get(0);
        LogFetchInfo batches = new LogFetchInfo((Records) data.records(), null);
        return new Fetched(data.errorCode(), data.currentLeader().leaderEpoch(), data.highWatermark(), batches);
    }
}
