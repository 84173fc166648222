package org.apache.kafka.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A {@link KafkaRaftClient} with its disk and its clock. Kafka does not keep this API stable, so each release has a
 * class {@code Release} of its own. The methods with a default are for snapshots and membership changes.
 */
interface Replica {
    TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    // The defaults of Kafka 4, in milliseconds.
    int FETCH_WAIT = 500;
    int FETCH_TIMEOUT = 2000;
    int REQUEST_TIMEOUT = 2000;
    int ELECTION_TIMEOUT = 1000;
    int ELECTION_BACKOFF = 1000;
    int RETRY_BACKOFF = 20;

    /** The settings of one node. {@code linger} is how long a leader collects commands for a batch. */
    record Settings(int id, List<Integer> nodes, List<Integer> voters, int linger, Random random) {}

    /** The answer to a fetch. */
    record Fetched(short error, int epoch, long highWatermark, LogFetchInfo batches) {}

    /** The end of a snapshot: the offset after its last record, and that record's epoch. */
    record Snapshot(long offset, int epoch) {}

    /** The network and the state machine. */
    interface Server {
        void call(int to, ApiMessage request, Consumer<ApiMessage> reply);

        /** The election state is on disk. {@code votedFor} is 0 for nobody. */
        void saved(int epoch, int votedFor, boolean hasLeader);

        /** Since 2.8, an append returns an offset. It succeeds if the listener gets that offset in the same epoch. */
        void accepted(long offset, String command);

        /** In 2.7, an append returns a future. */
        void succeeded(long offset, String command);

        void apply(long offset, String command);

        void load(String state);
    }

    /** Starts a new client on what is flushed. The old one can no longer send. */
    void start() throws IOException;

    void sleep(long milliseconds);

    void poll() throws IOException;

    void handle(ApiMessage request, Consumer<ApiMessage> reply);

    /** Appends a command if this node leads. */
    void append(String command);

    long endOffset();

    long flushedOffset();

    /** Some batches from an offset on. */
    LogFetchInfo read(long offset);

    /** The epoch that a candidate wants to lead; 0 for a pre-vote. */
    int candidateEpoch(VoteRequestData.PartitionData request);

    Fetched fetched(FetchResponseData response);

    /** The voters that a control record names, if any. */
    default List<Integer> voters(ByteBuffer key, ByteBuffer value) {
        return List.of();
    }

    default Optional<Snapshot> latestSnapshot() {
        return Optional.empty();
    }

    /** Saves the state after all records that were applied, and deletes them. */
    default void snapshot(String state) {
        throw new UnsupportedOperationException("this release is judged without snapshots");
    }

    default void resign() {
        throw new UnsupportedOperationException("this release is judged without resignations");
    }

    default void changeVoters(int node, boolean joins) {
        throw new UnsupportedOperationException("this release is judged without dynamic voters");
    }
}
