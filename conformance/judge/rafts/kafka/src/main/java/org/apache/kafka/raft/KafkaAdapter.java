package org.apache.kafka.raft;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * One node of Kafka's KRaft. It is in the library's package, because only a hidden constructor takes a seeded Random.
 *
 * <p>Offsets count from 0. So the record at offset k has the index k + 1, and the end offset of a log, a snapshot or
 * the committed records is their last index.
 */
final class KafkaAdapter implements Adapter, Replica.Server {
    /** One poll may take a message and the next one change the role, before a third one sends something. */
    private static final int QUIET_POLLS = 3;

    /** A node without a leader repeats a refused fetch at once, for ever. So further refusals wait for a tick. */
    private static final int PROMPT_REFUSALS = 2;

    private record Request(ApiMessage data, Consumer<ApiMessage> reply) {}

    private record Response(ApiMessage data, Consumer<ApiMessage> reply) {}

    private final Host host;
    private final Replica replica;
    private final List<Runnable> delayed = new ArrayList<>();
    private int refusals;
    private int quietPolls;

    /** The state machine: the index of its last command. */
    private long state;

    /** The commands that this node has accepted in its current epoch, by the offsets that the library has promised. */
    private final Map<Long, String> waiting = new HashMap<>();

    // What the judge knows of the disk.
    private int epoch;
    private long written;
    private long flushed;
    private long compacted;

    KafkaAdapter(Host host) throws IOException {
        this.host = host;
        int linger = host.seed() % 3 == 0 ? 25 : 0;
        replica =
                new Release(new Replica.Settings(host.id(), host.nodes(), host.voters(), linger, host.random()), this);
        replica.start();
        work();
    }

    @Override
    public Traits traits() {
        return Release.HAS_ALL_FEATURES
                ? Traits.of(
                        Delivery.CALLS,
                        Feature.REPLIES,
                        Feature.RESTARTS,
                        Feature.SNAPSHOTS,
                        Feature.TRANSFERS,
                        Feature.MEMBERSHIP)
                : Traits.of(Delivery.CALLS, Feature.REPLIES, Feature.RESTARTS);
    }

    @Override
    public void tick() throws IOException {
        delayed.forEach(Runnable::run);
        delayed.clear();
        refusals = 0;
        replica.sleep(Replica.FETCH_WAIT);
        work();
    }

    @Override
    public void receive(int from, Object message) throws IOException {
        if (message instanceof Request request) {
            replica.handle(request.data(), response -> answer(from, request, response));
        } else if (message instanceof Response response) {
            response.reply().accept(response.data());
        }
        work();
    }

    @Override
    public void propose(String command) throws IOException {
        replica.append(command);
        work();
    }

    @Override
    public void restart() throws IOException {
        state = 0;
        waiting.clear();
        written = flushed;
        replica.start();
        work();
    }

    @Override
    public void snapshot() throws IOException {
        replica.snapshot(Long.toString(state));
        work();
    }

    /** A leader cannot name its successor. It resigns, and prefers the followers with the longest logs. */
    @Override
    public void transfer(int peer) throws IOException {
        replica.resign();
        work();
    }

    @Override
    public void add(int peer) throws IOException {
        replica.changeVoters(peer, true);
        work();
    }

    @Override
    public void remove(int peer) throws IOException {
        replica.changeVoters(peer, false);
        work();
    }

    private void work() throws IOException {
        for (quietPolls = 0; quietPolls < QUIET_POLLS; quietPolls++) {
            replica.poll();
            reportLog();
        }
    }

    // What the replica does.

    @Override
    public void call(int to, ApiMessage request, Consumer<ApiMessage> reply) {
        send(to, new Request(request, reply), describe(request));
    }

    private void answer(int to, Request request, ApiMessage response) {
        Summary summary = describe(request.data(), response);
        Runnable sending = () -> send(to, new Response(response, request.reply()), summary);
        if (response instanceof FetchResponseData && summary instanceof Summary.Other && ++refusals > PROMPT_REFUSALS) {
            delayed.add(sending);
        } else {
            sending.run();
        }
    }

    private void send(int to, Object message, Summary summary) {
        reportLog();
        host.send(to, message, summary);
    }

    @Override
    public void saved(int newEpoch, int votedFor, boolean hasLeader) {
        reportLog();
        // A node that knows the leader refuses all candidates, so the leader may take the place of its vote on disk.
        if (newEpoch != epoch || !hasLeader) {
            host.stored(new RaftFacts.StoreTerm(newEpoch, votedFor));
        }
        if (newEpoch != epoch) {
            waiting.clear();
        }
        epoch = newEpoch;
    }

    @Override
    public void accepted(long offset, String command) {
        waiting.put(offset, command);
    }

    @Override
    public void succeeded(long offset, String command) {
        host.succeeded(offset + 1, command);
    }

    @Override
    public void apply(long offset, String command) {
        reportLog();
        state = offset + 1;
        host.applied(state, command);
        if (waiting.containsKey(offset)) {
            succeeded(offset, waiting.remove(offset));
        }
        quietPolls = 0;
    }

    @Override
    public void load(String snapshot) {
        reportLog();
        state = Long.parseLong(snapshot);
        host.restored(state);
        quietPolls = 0;
    }

    /** Reports how the log has changed. No poll both truncates it and appends to it. */
    private void reportLog() {
        replica.latestSnapshot().filter(latest -> latest.offset() > compacted).ifPresent(latest -> {
            host.stored(new RaftFacts.StoreSnapshot(latest.offset(), latest.epoch()));
            compacted = latest.offset();
            written = Math.max(written, compacted);
        });
        while (written != replica.endOffset()) {
            long kept = Math.min(written, replica.endOffset());
            List<Entry> entries = entries(replica.read(kept));
            host.stored(new RaftFacts.BufferLog(kept + 1, entries));
            written = kept + entries.size();
        }
        if (flushed != replica.flushedOffset()) {
            flushed = replica.flushedOffset();
            host.stored(new RaftFacts.Flush(flushed));
        }
    }

    private List<Entry> entries(LogFetchInfo batches) {
        List<Entry> entries = new ArrayList<>();
        for (var batch : batches.records.batches()) {
            int term = batch.partitionLeaderEpoch();
            for (var record : batch) {
                entries.add(
                        batch.isControlBatch()
                                ? Entry.config(term, replica.voters(record.key(), record.value()))
                                : Entry.of(term, Utils.utf8(record.value())));
            }
        }
        return entries;
    }

    // What the messages mean.

    private Summary describe(ApiMessage request) {
        if (request instanceof VoteRequestData data) {
            var vote = data.topics().get(0).partitions().get(0);
            int term = replica.candidateEpoch(vote);
            return term == 0
                    ? new Summary.Other("PreVote")
                    : new RaftFacts.RequestVote(term, vote.lastOffset(), vote.lastOffsetEpoch());
        } else if (request instanceof BeginQuorumEpochRequestData data) {
            return new RaftFacts.Heartbeat(
                    data.topics().get(0).partitions().get(0).leaderEpoch(), 0);
        } else if (request instanceof FetchRequestData data) {
            var fetch = data.topics().get(0).partitions().get(0);
            return new RaftFacts.Fetch(fetch.currentLeaderEpoch(), fetch.fetchOffset(), fetch.lastFetchedEpoch());
        }
        return other(request);
    }

    private Summary describe(ApiMessage request, ApiMessage response) {
        if (response instanceof VoteResponseData data) {
            var vote = data.topics().get(0).partitions().get(0);
            if (!vote.voteGranted()) {
                return new Summary.Other("VoteRefused term " + vote.leaderEpoch());
            }
            return describe(request) instanceof RaftFacts.RequestVote
                    ? new RaftFacts.Vote(vote.leaderEpoch())
                    : new Summary.Other("PreVoteGranted term " + vote.leaderEpoch());
        } else if (response instanceof FetchResponseData data && describe(request) instanceof RaftFacts.Fetch fetch) {
            Replica.Fetched answer = replica.fetched(data);
            if (answer.error() != Errors.NONE.code()) {
                return new Summary.Other(Errors.forCode(answer.error()) + " term " + answer.epoch());
            }
            List<Entry> entries = entries(answer.batches());
            long commit = Math.max(0, answer.highWatermark());
            return entries.isEmpty()
                    ? new RaftFacts.Heartbeat(answer.epoch(), commit)
                    : new RaftFacts.AppendEntries(
                            answer.epoch(), fetch.lastLogIndex(), fetch.lastLogTerm(), entries, commit);
        }
        return other(response);
    }

    private static Summary other(ApiMessage message) {
        return new Summary.Other(message.getClass().getSimpleName().replace("Data", ""));
    }
}
