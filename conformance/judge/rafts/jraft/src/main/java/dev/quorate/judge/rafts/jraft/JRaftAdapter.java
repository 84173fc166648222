package dev.quorate.judge.rafts.jraft;

import static dev.quorate.judge.rafts.jraft.Peers.configuration;
import static dev.quorate.judge.rafts.jraft.Peers.ids;
import static dev.quorate.judge.rafts.jraft.Peers.peer;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.protobuf.Message;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiPredicate;

/** A node of SOFAJRaft. README.md says what the adapter replaces, and what it leaves out. */
public final class JRaftAdapter implements Adapter, Disk.Watcher {
    private final Host host;
    private final Disk disk;
    private final Settings settings;
    private Machine machine;
    private Calls.Server server;
    private NodeImpl node;
    private Commands state;

    /** The state machine, with what a client of this node waits for. */
    private final class Commands extends StateMachineAdapter {
        long lastIndex;
        int openProposals;
        boolean isAdding;

        @Override
        public void onApply(Iterator entries) {
            for (; entries.hasNext(); entries.next()) {
                lastIndex = entries.getIndex();
                host.applied(lastIndex, text(entries.getData()));
                if (entries.done() != null) {
                    entries.done().run(Status.OK());
                }
            }
        }

        @Override
        public void onSnapshotSave(SnapshotWriter writer, Closure done) {
            writer.addFile(Long.toString(lastIndex));
            done.run(Status.OK());
        }

        @Override
        public boolean onSnapshotLoad(SnapshotReader reader) {
            lastIndex = Long.parseLong(reader.listFiles().iterator().next());
            host.restored(lastIndex);
            return true;
        }
    }

    @SuppressWarnings("unchecked") // No other map is shared.
    public JRaftAdapter(Host host) throws Exception {
        this.host = host;
        settings = Settings.of(host.seed());
        disk = new Disk(this, host.shared(HashMap.class, HashMap::new));
        restart();
    }

    @Override
    public Traits traits() {
        return Traits.of(Traits.Delivery.CALLS)
                .withFeatures(EnumSet.complementOf(EnumSet.of(Traits.Feature.SICK_MINORITY)));
    }

    @Override
    public void restart() throws Exception {
        Calls.Network network = (to, call) -> host.send(to, call, summary(call.request()));
        machine = new Machine(host.random(), settings.slowThread(), network);
        step(this::start);
    }

    private void start() {
        close();
        state = new Commands();
        server = new Calls.Server();
        NodeOptions options = settings.options();
        options.setFsm(state);
        options.setServiceFactory(disk.services());
        options.setInitialConf(configuration(host.voters().contains(host.id()) ? host.voters() : List.of()));
        NodeManager.getInstance().addAddress(peer(host.id()).getEndpoint());
        node = new NodeImpl("judged", peer(host.id()));
        if (!node.init(options)) {
            throw new IllegalStateException("the node does not start");
        }
    }

    @Override
    public void close() {
        if (node != null) {
            NodeManager.getInstance().remove(node);
        }
    }

    private void step(Runnable action) throws Exception {
        machine.step(action, 0);
    }

    @Override
    public void tick() throws Exception {
        machine.step(() -> {}, Settings.TICK_MILLIS);
    }

    @Override
    public void receive(int from, Object message) throws Exception {
        if (message instanceof Calls.Call call) {
            step(() -> server.serve(call, reply -> host.send(from, reply, summary(call.request(), reply.response()))));
        } else {
            step(((Calls.Reply) message)::arrive);
        }
    }

    @Override
    public void propose(String command) throws Exception {
        if (!state.isAdding) {
            state.openProposals++;
            ByteBuffer data = ByteBuffer.wrap(command.getBytes(StandardCharsets.UTF_8));
            step(() -> node.apply(new Task(data, status -> {
                state.openProposals--;
                if (status.isOk()) {
                    host.succeeded(state.lastIndex, command);
                }
            })));
        }
    }

    @Override
    public void read(int id) throws Exception {
        step(() -> node.readIndex(new byte[0], new ReadIndexClosure() {
            @Override
            public void run(Status status, long index, byte[] context) {
                if (status.isOk()) {
                    host.answered(id, state.lastIndex);
                }
            }
        }));
    }

    @Override
    public void leaseRead(int id) throws Exception {
        node.getRaftOptions().setReadOnlyOptions(ReadOnlyOption.ReadOnlyLeaseBased);
        read(id);
        node.getRaftOptions().setReadOnlyOptions(ReadOnlyOption.ReadOnlySafe);
    }

    @Override
    public void snapshot() throws Exception {
        step(() -> node.snapshot(status -> {}));
    }

    @Override
    public void transfer(int peer) throws Exception {
        step(() -> node.transferLeadershipTo(peer(peer)));
    }

    @Override
    public void add(int peer) throws Exception {
        change((id, isVoter) -> isVoter || id == peer || (settings.changesMany() && id < peer));
    }

    @Override
    public void remove(int peer) throws Exception {
        change((id, isVoter) -> isVoter && id != peer && !(settings.changesMany() && id > peer));
    }

    /**
     * The library commits an entry by a quorum of that entry's configuration, and the rules demand a quorum of the
     * latest one. The two agree if no command is open when a change enters the log. New voters catch up before that.
     */
    private void change(BiPredicate<Integer, Boolean> shouldVote) throws Exception {
        if (node.isLeader() && state.openProposals == 0 && !state.isAdding) {
            List<Integer> old = ids(node.listPeers());
            List<Integer> next = host.nodes().stream()
                    .filter(id -> shouldVote.test(id, old.contains(id)))
                    .toList();
            if (!next.isEmpty()) {
                state.isAdding = !old.containsAll(next);
                step(() -> node.changePeers(configuration(next), status -> state.isAdding = false));
            }
        }
    }

    @Override
    public void termStored(long term, PeerId vote) {
        host.stored(new RaftFacts.StoreTerm(term, vote.getPort()));
    }

    @Override
    public void logStored(long index, List<LogEntry> entries) {
        host.stored(new RaftFacts.StoreLog(
                index, entries.stream().map(JRaftAdapter::entry).toList()));
    }

    @Override
    public void snapshotStored(SnapshotMeta meta) {
        host.stored(new RaftFacts.StoreSnapshot(meta.getLastIncludedIndex(), meta.getLastIncludedTerm()));
    }

    private static Summary summary(Message request) {
        if (request instanceof AppendEntriesRequest m) {
            return new RaftFacts.AppendEntries(
                    m.getTerm(), m.getPrevLogIndex(), m.getPrevLogTerm(), entries(m), m.getCommittedIndex());
        } else if (request instanceof RequestVoteRequest m) {
            return m.getPreVote()
                    ? new Summary.Other("PreVote term " + m.getTerm())
                    : new RaftFacts.RequestVote(m.getTerm(), m.getLastLogIndex(), m.getLastLogTerm());
        } else if (request instanceof InstallSnapshotRequest m) {
            return new RaftFacts.InstallSnapshot(
                    m.getTerm(), m.getMeta().getLastIncludedIndex(), m.getMeta().getLastIncludedTerm());
        }
        return new Summary.Other(request.getClass().getSimpleName());
    }

    /** A leader counts a reply towards a commit only if its request had entries. */
    private static Summary summary(Message request, Message response) {
        if (response instanceof AppendEntriesResponse m && request instanceof AppendEntriesRequest asked) {
            String type = m.getSuccess() ? "Matches" : "Refusal";
            return m.getSuccess() && asked.getEntriesCount() > 0
                    ? new RaftFacts.Ack(m.getTerm(), asked.getPrevLogIndex() + asked.getEntriesCount())
                    : new Summary.Other(type + " term " + m.getTerm() + " index " + asked.getPrevLogIndex());
        } else if (response instanceof RequestVoteResponse m && m.getGranted()) {
            return ((RequestVoteRequest) request).getPreVote()
                    ? new Summary.Other("PreVoteGranted term " + m.getTerm())
                    : new RaftFacts.Vote(m.getTerm());
        }
        return new Summary.Other(response.getClass().getSimpleName());
    }

    private static List<Entry> entries(AppendEntriesRequest request) {
        List<Entry> entries = new ArrayList<>();
        int end = 0;
        for (EntryMeta meta : request.getEntriesList()) {
            int start = end;
            end += (int) meta.getDataLen();
            String command = request.getData().substring(start, end).toStringUtf8();
            entries.add(new Entry(meta.getTerm(), command, ids(meta.getPeersList()), ids(meta.getOldPeersList())));
        }
        return entries;
    }

    private static Entry entry(LogEntry entry) {
        return new Entry(
                entry.getId().getTerm(), text(entry.getData()), ids(entry.getPeers()), ids(entry.getOldPeers()));
    }

    private static String text(ByteBuffer data) {
        return data == null
                ? ""
                : StandardCharsets.UTF_8.decode(data.duplicate()).toString();
    }
}
