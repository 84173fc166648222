package org.apache.kafka.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.MockTime;
import org.apache.kafka.raft.internals.BatchMemoryPool;
import org.apache.kafka.raft.internals.StringSerde;

/** A replica of Kafka 2.8. */
final class Release implements Replica, RaftClient.Listener<String> {
    static final boolean HAS_ALL_FEATURES = false;

    private final Settings settings;
    private final Server server;
    private final MockLog log = new MockLog(PARTITION);
    private final QuorumStateStore store = new MockQuorumStateStore() {
        @Override
        public void writeElectionState(ElectionState state) {
            super.writeElectionState(state);
            server.saved(state.epoch, state.votedIdOpt.orElse(0), state.hasLeader());
        }
    };

    private MockTime time;
    private KafkaRaftClient<String> client;

    Release(Settings settings, Server server) {
        this.settings = settings;
        this.server = server;
    }

    @Override
    public void start() throws IOException {
        log.reopen();
        time = new MockTime(0, 0, 0);
        Map<Integer, RaftConfig.AddressSpec> voters = new HashMap<>();
        settings.voters().forEach(id -> voters.put(id, RaftConfig.UNKNOWN_ADDRESS_SPEC_INSTANCE));
        NetworkChannel channel = new MockNetworkChannel(voters.keySet()) {
            @Override
            public void send(RaftRequest.Outbound request) {
                int id = request.correlationId();
                int to = request.destinationId();
                server.call(
                        to,
                        request.data(),
                        data -> request.completion.complete(new RaftResponse.Inbound(id, data, to)));
            }
        };
        // The library's own pool allocates 8 MB for each batch.
        MemoryPool pool = new BatchMemoryPool(1, 1024) {
            @Override
            public ByteBuffer tryAllocate(int size) {
                return ByteBuffer.allocate(1024);
            }

            @Override
            public void release(ByteBuffer buffer) {}
        };
        RaftConfig config = new RaftConfig(
                voters,
                REQUEST_TIMEOUT,
                RETRY_BACKOFF,
                ELECTION_TIMEOUT,
                ELECTION_BACKOFF,
                FETCH_TIMEOUT,
                settings.linger());
        client = new KafkaRaftClient<>(
                new StringSerde(),
                channel,
                new MockMessageQueue(),
                log,
                store,
                pool,
                time,
                new Metrics(time),
                new MockExpirationService(time),
                FETCH_WAIT,
                "cluster",
                OptionalInt.of(settings.id()),
                new LogContext(),
                settings.random(),
                config);
        client.initialize();
        client.register(this);
    }

    @Override
    public void handleCommit(BatchReader<String> reader) {
        try (reader) {
            reader.forEachRemaining(batch -> {
                for (int k = 0; k < batch.records().size(); k++) {
                    server.apply(batch.baseOffset() + k, batch.records().get(k));
                }
            });
        }
    }

    @Override
    public void sleep(long milliseconds) {
        time.sleep(milliseconds);
    }

    @Override
    public void poll() throws IOException {
        client.poll();
    }

    @Override
    public void handle(ApiMessage request, Consumer<ApiMessage> reply) {
        RaftRequest.Inbound inbound = new RaftRequest.Inbound(0, request, time.milliseconds());
        inbound.completion.thenAccept(response -> reply.accept(response.data()));
        client.handle(inbound);
    }

    @Override
    public void append(String command) {
        if (client.quorum().isLeader()) {
            server.accepted(client.scheduleAppend(client.quorum().epoch(), List.of(command)), command);
        }
    }

    @Override
    public long endOffset() {
        return log.endOffset().offset;
    }

    @Override
    public long flushedOffset() {
        return Math.min(log.lastFlushedOffset(), endOffset());
    }

    @Override
    public LogFetchInfo read(long offset) {
        return log.read(offset, Isolation.UNCOMMITTED);
    }

    @Override
    public int candidateEpoch(VoteRequestData.PartitionData request) {
        return request.candidateEpoch();
    }

    @Override
    public Fetched fetched(FetchResponseData response) {
        var data = response.responses().get(0).partitionResponses().get(0);
        LogFetchInfo batches = new LogFetchInfo((Records) data.recordSet(), null);
        return new Fetched(data.errorCode(), data.currentLeader().leaderEpoch(), data.highWatermark(), batches);
    }
}
