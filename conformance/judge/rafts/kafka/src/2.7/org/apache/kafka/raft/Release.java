package org.apache.kafka.raft;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.Records;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.MockTime;
import org.apache.kafka.common.utils.Utils;

/** A replica of Kafka 2.7. */
final class Release implements Replica {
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
    private Channel channel;
    private KafkaRaftClient client;
    private long applied;

    private final class Channel extends MockNetworkChannel {
        final Map<Integer, Consumer<ApiMessage>> callers = new HashMap<>();

        @Override
        public void send(RaftMessage message) {
            int id = message.correlationId();
            if (message instanceof RaftRequest.Outbound request) {
                int to = request.destinationId();
                server.call(to, request.data(), data -> mockReceive(new RaftResponse.Inbound(id, data, to)));
            } else {
                callers.remove(id).accept(message.data());
            }
        }
    }

    Release(Settings settings, Server server) {
        this.settings = settings;
        this.server = server;
    }

    @Override
    public void start() throws IOException {
        time = new MockTime(0, 0, 0);
        channel = new Channel();
        applied = 0;
        Map<Integer, InetSocketAddress> voters = new HashMap<>();
        settings.voters().forEach(id -> voters.put(id, InetSocketAddress.createUnresolved("node", id)));
        QuorumState quorum = new QuorumState(
                settings.id(),
                new TreeSet<>(settings.voters()),
                ELECTION_TIMEOUT,
                FETCH_TIMEOUT,
                store,
                time,
                new LogContext(),
                settings.random());
        client = new KafkaRaftClient(
                channel,
                log,
                quorum,
                time,
                new Metrics(time),
                new MockFuturePurgatory<>(time),
                new MockFuturePurgatory<>(time),
                voters,
                ELECTION_BACKOFF,
                RETRY_BACKOFF,
                REQUEST_TIMEOUT,
                FETCH_WAIT,
                new LogContext(),
                settings.random());
        client.initialize();
    }

    @Override
    public void sleep(long milliseconds) {
        time.sleep(milliseconds);
    }

    @Override
    public void poll() throws IOException {
        client.poll();
        // This release has no listeners. A state machine reads the log up to the high watermark.
        while (applied < client.highWatermark().orElse(0)) {
            var batch = read(applied).records.batches().iterator().next();
            if (!batch.isControlBatch()) {
                batch.forEach(record -> server.apply(record.offset(), Utils.utf8(record.value())));
            }
            applied = batch.nextOffset();
        }
    }

    @Override
    public void handle(ApiMessage request, Consumer<ApiMessage> reply) {
        int id = channel.newCorrelationId();
        channel.callers.put(id, reply);
        channel.mockReceive(new RaftRequest.Inbound(id, request, time.milliseconds()));
    }

    @Override
    public void append(String command) {
        if (client.currentLeaderAndEpoch().leaderId.orElse(0) == settings.id()) {
            Records records = MemoryRecords.withRecords(CompressionType.NONE, new SimpleRecord(0, Utils.utf8(command)));
            client.append(records, AckMode.QUORUM, REQUEST_TIMEOUT)
                    .thenAccept(last -> server.succeeded(last.offset, command));
        }
    }

    @Override
    public long endOffset() {
        return log.endOffset().offset;
    }

    /** This release never flushes (KAFKA-10533), so it gets a disk that needs no flush. */
    @Override
    public long flushedOffset() {
        return endOffset();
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
