package dev.quorate.judge.rafts.microraft;

import static dev.quorate.judge.adapter.Traits.Feature.MEMBERSHIP;
import static dev.quorate.judge.adapter.Traits.Feature.READS;
import static dev.quorate.judge.adapter.Traits.Feature.REPLIES;
import static dev.quorate.judge.adapter.Traits.Feature.RESTARTS;
import static dev.quorate.judge.adapter.Traits.Feature.SNAPSHOTS;
import static dev.quorate.judge.adapter.Traits.Feature.TRANSFERS;
import static io.microraft.MembershipChangeMode.ADD_LEARNER;
import static io.microraft.MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER;
import static io.microraft.MembershipChangeMode.REMOVE_MEMBER;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import io.microraft.MembershipChangeMode;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.model.groupop.UpdateRaftGroupMembersOp;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One node of MicroRaft, driven through its public interfaces. A tick is one second. */
public final class MicroRaftAdapter implements Adapter, Transport {
    /** The operation of a read, and of a new leader's first entry. */
    private static final String NO_COMMAND = "";

    /** Half of four or six voters commit an entry, which the rules do not cover. So these sizes are off by default. */
    private static final boolean ANY_SIZE = System.getenv("MICRORAFT_ANY_SIZE") != null;

    private record Endpoint(Integer getId) implements RaftEndpoint {}

    private final Host host;
    private final RaftConfig config;
    private final int chunks;
    private final MemoryStore store = new ReportingStore();

    /** The nodes that an operator has asked to remove. MicroRaft shuts such a node down, so it cannot join again. */
    private final BitSet retired;

    private VirtualExecutor executor;
    private RaftNode node;

    public MicroRaftAdapter(Host host) {
        this.host = host;
        retired = host.shared(BitSet.class, BitSet::new);
        SplittableRandom settings = new SplittableRandom(host.seed());
        chunks = settings.nextInt(1, 3);
        config = RaftConfig.newBuilder()
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(settings.nextInt(2, 5))
                .setLeaderElectionTimeoutMillis(1950)
                .setAppendEntriesRequestBatchSize(1 << settings.nextInt(4))
                .setCommitCountToTakeSnapshot(List.of(5, 10, 20, 1000).get(settings.nextInt(4)))
                .setMaxPendingLogEntryCount(100)
                .setTransferSnapshotsFromFollowersEnabled(settings.nextBoolean())
                .build();
        List<RaftEndpoint> voters =
                host.voters().stream().<RaftEndpoint>map(Endpoint::new).toList();
        start(RaftNode.newBuilder().setLocalEndpoint(new Endpoint(host.id())).setInitialGroupMembers(voters));
    }

    private void start(RaftNode.RaftNodeBuilder builder) {
        executor = new VirtualExecutor();
        node = builder.setGroupId("judged")
                .setConfig(config)
                .setExecutor(executor)
                .setClock(executor)
                .setRandom(host.random())
                .setTransport(this)
                .setStore(store)
                .setStateMachine(new LastIndex())
                .build();
        var started = node.start();
        executor.runWaiting();
        started.join();
    }

    @Override
    public Traits traits() {
        Traits traits =
                Traits.of(Traits.Delivery.DATAGRAMS, REPLIES, RESTARTS, READS, SNAPSHOTS, TRANSFERS, MEMBERSHIP);
        return ANY_SIZE ? traits.withDesign(Traits.Design.OTHER_QUORUMS) : traits.withSizes(3, 5, 7);
    }

    @Override
    public void tick() {
        executor.advance(1000);
    }

    @Override
    public void receive(int from, Object message) {
        node.handle((RaftMessage) message);
        executor.runWaiting();
    }

    @Override
    public void propose(String command) {
        node.replicate(command).whenComplete((result, failure) -> {
            if (failure == null) {
                host.succeeded(result.getCommitIndex(), command);
            } else if (failure instanceof NotLeaderException || failure instanceof CannotReplicateException) {
                // For an unknown outcome, the library has IndeterminateStateException.
                host.refused(command);
            }
        });
        executor.runWaiting();
    }

    @Override
    public void restart() {
        start(RaftNode.newBuilder().setRestoredState(store.recover()));
    }

    @Override
    public void read(int id) {
        node.<Long>query(NO_COMMAND, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                .thenAccept(answer -> host.answered(id, answer.getResult()));
        executor.runWaiting();
    }

    @Override
    public void snapshot() {
        node.takeSnapshot();
        executor.runWaiting();
    }

    @Override
    public void transfer(int peer) {
        node.transferLeadership(new Endpoint(peer));
        executor.runWaiting();
    }

    @Override
    public void add(int peer) {
        if (!retired.get(peer)) {
            boolean isLearner = node.getEffectiveMembers().getMembers().contains(new Endpoint(peer));
            change(peer, isLearner && mayHave(voters().size() + 1) ? ADD_OR_PROMOTE_TO_FOLLOWER : ADD_LEARNER);
        }
    }

    @Override
    public void remove(int peer) {
        if (!voters().contains(new Endpoint(peer)) || mayHave(voters().size() - 1)) {
            retired.set(peer);
            change(peer, REMOVE_MEMBER);
        }
    }

    private Collection<RaftEndpoint> voters() {
        return node.getEffectiveMembers().getVotingMembers();
    }

    /** No change leads to four or six voters, so only the smallest clusters change theirs. */
    private static boolean mayHave(int voters) {
        return voters <= 3 || ANY_SIZE;
    }

    private void change(int peer, MembershipChangeMode mode) {
        long lastChange = node.getCommittedMembers().getLogIndex();
        node.changeMembership(new Endpoint(peer), mode, lastChange);
        executor.runWaiting();
    }

    @Override
    public boolean isReachable(RaftEndpoint peer) {
        return true;
    }

    @Override
    public void send(RaftEndpoint to, RaftMessage message) {
        host.send(id(to), message, summary(message));
    }

    private static Summary summary(RaftMessage message) {
        int term = message.getTerm();
        if (message instanceof AppendEntriesRequest m) {
            return new RaftFacts.AppendEntries(
                    term,
                    m.getPreviousLogIndex(),
                    m.getPreviousLogTerm(),
                    entries(m.getLogEntries()),
                    m.getCommitIndex());
        } else if (message instanceof AppendEntriesSuccessResponse m) {
            return new RaftFacts.Ack(term, m.getLastLogIndex());
        } else if (message instanceof VoteRequest m) {
            return new RaftFacts.RequestVote(term, m.getLastLogIndex(), m.getLastLogTerm());
        } else if (message instanceof VoteResponse m && m.isGranted()) {
            return new RaftFacts.Vote(term);
        } else if (message instanceof InstallSnapshotRequest m && m.isSenderLeader()) {
            return new RaftFacts.InstallSnapshot(term, m.getSnapshotIndex(), m.getSnapshotTerm());
        }
        return new Summary.Other(message.getClass().getInterfaces()[0].getSimpleName() + " term " + term);
    }

    private static List<Entry> entries(List<LogEntry> entries) {
        return entries.stream().map(MicroRaftAdapter::entry).toList();
    }

    private static Entry entry(LogEntry entry) {
        if (entry.getOperation() instanceof UpdateRaftGroupMembersOp change) {
            Collection<RaftEndpoint> voters = change.getVotingMembers();
            return Entry.config(
                    entry.getTerm(), voters.stream().map(MicroRaftAdapter::id).toList());
        }
        return Entry.of(entry.getTerm(), (String) entry.getOperation());
    }

    private static int id(RaftEndpoint endpoint) {
        return (Integer) endpoint.getId();
    }

    /** A state machine that remembers the index of its last command. */
    private final class LastIndex implements StateMachine {
        private long last;

        @Override
        public Object runOperation(long index, Object operation) {
            if (!operation.equals(NO_COMMAND)) {
                last = index;
                host.applied(index, (String) operation);
            }
            return last;
        }

        @Override
        public void takeSnapshot(long index, Consumer<Object> sink) {
            Collections.nCopies(chunks, last).forEach(sink);
        }

        @Override
        public void installSnapshot(long index, List<Object> state) {
            last = (Long) state.get(0);
            host.restored(last);
        }

        @Override
        public Object getNewTermOperation() {
            return NO_COMMAND;
        }
    }

    private final class ReportingStore extends MemoryStore {
        private long snapshotIndex;

        @Override
        public void persistAndFlushTerm(RaftTermPersistentState state) {
            super.persistAndFlushTerm(state);
            host.stored(new RaftFacts.StoreTerm(
                    state.getTerm(), state.getVotedFor() == null ? 0 : id(state.getVotedFor())));
        }

        @Override
        public void persistLogEntries(List<LogEntry> entries) {
            super.persistLogEntries(entries);
            host.stored(new RaftFacts.BufferLog(entries.get(0).getIndex(), entries(entries)));
        }

        @Override
        public void truncateLogEntriesFrom(long index) {
            super.truncateLogEntriesFrom(index);
            // A follower also truncates entries that its new snapshot has replaced.
            host.stored(new RaftFacts.BufferLog(Math.max(index, snapshotIndex + 1), List.of()));
        }

        @Override
        public void flush() {
            super.flush();
            snapshot().filter(latest -> latest.getIndex() > snapshotIndex).ifPresent(latest -> {
                snapshotIndex = latest.getIndex();
                host.stored(new RaftFacts.StoreSnapshot(snapshotIndex, latest.getTerm()));
            });
            host.stored(new RaftFacts.Flush(Math.max(snapshotIndex, lastIndex())));
        }
    }
}
