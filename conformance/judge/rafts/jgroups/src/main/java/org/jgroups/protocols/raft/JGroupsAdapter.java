package org.jgroups.protocols.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;

/**
 * A node of jgroups-raft: its protocols RAFT and ELECTION, and its log in files. The judge takes the place of the
 * JGroups stack below them. This class is in the library's package to read the headers of messages.
 */
public final class JGroupsAdapter implements Adapter {
    /** Releases before 1.1.2 have no reads. */
    private static final Optional<Method> READ = Arrays.stream(RAFT.class.getDeclaredMethods())
            .filter(method -> method.getName().equals("getAsync"))
            .findFirst();

    private static final String QUERY = "?";
    private static final int VOTE_TIMEOUT_TICKS = 2;

    private final Host host;
    private final Path folder = Files.createTempDirectory("jgroups-raft");

    /** The current address of each node. JGroups gives a process a new one whenever it starts. */
    private final Address[] addresses;

    private RAFT raft;
    private SteppedNode node;
    private List<Address> members;
    private int starts;
    private int views;
    private int ticksInTerm;
    private long term;
    private long led;

    JGroupsAdapter(Host host) throws Exception {
        this.host = host;
        addresses = host.shared(Address[].class, () -> new Address[Traits.MAX_NODES + 1]);
        start();
    }

    @Override
    public Traits traits() {
        return READ.isPresent()
                ? Traits.of(Delivery.VIEWS, Feature.REPLIES, Feature.RESTARTS, Feature.SNAPSHOTS, Feature.READS)
                : Traits.of(Delivery.VIEWS, Feature.REPLIES, Feature.RESTARTS, Feature.SNAPSHOTS);
    }

    private void start() throws Exception {
        String name = "n" + host.id();
        addresses[host.id()] = new ExtendedUUID(++starts, host.id()).put(RAFT.raft_id_key, name.getBytes(UTF_8));
        Log disk = new Disk();
        disk.init(folder.toString(), Map.of());
        raft = new RAFT().raftId(name).log(disk).stateMachine(new Counter());
        raft.members(host.voters().stream().map(id -> "n" + id).toList());
        node = new SteppedNode(raft, addresses[host.id()], new Stack());
    }

    @Override
    public void view(Set<Integer> reachable) {
        members = reachable.stream().sorted().map(id -> addresses[id]).toList();
        node.bottom().up(new Event(Event.VIEW_CHANGE, View.create(members.get(0), ++views, members)));
        work();
    }

    @Override
    public void tick() {
        if (++ticksInTerm >= VOTE_TIMEOUT_TICKS) {
            node.timeOut();
        }
        node.runMainLoop();
        work();
    }

    @Override
    public void receive(int from, Object message) {
        if (message instanceof Message real) {
            node.bottom().up(real);
        }
        work();
    }

    @Override
    public void propose(String command) {
        if (raft.isLeader()) {
            raft.setAsync(command.getBytes(UTF_8), 0, command.length(), null)
                    .thenAccept(index -> host.succeeded(ByteBuffer.wrap(index).getLong(), command));
        }
        // In some runs the main loop is slow, so that it takes several requests as one batch.
        if (host.seed() % 4 != 0) {
            work();
        }
    }

    @Override
    public void read(int id) throws ReflectiveOperationException {
        if (raft.isLeader()) {
            Object answer = READ.orElseThrow().invoke(raft, QUERY.getBytes(UTF_8), 0, QUERY.length(), null);
            ((CompletableFuture<?>) answer)
                    .thenAccept(index ->
                            host.answered(id, ByteBuffer.wrap((byte[]) index).getLong()));
        }
        work();
    }

    @Override
    public void snapshot() {
        raft.snapshotIfNeeded((int) raft.maxLogSize());
    }

    @Override
    public void restart() throws Exception {
        node.kill();
        start();
    }

    @Override
    public void close() throws Exception {
        node.kill();
        raft.log().delete();
    }

    private void work() {
        node.advance();
        if (raft.currentTerm() != term) {
            term = raft.currentTerm();
            ticksInTerm = 0;
        }
        if (raft.isLeader() && led != term) {
            // A new leader may send nothing until it gets a command. This note to itself shows it to the judge.
            led = term;
            host.send(host.id(), "leads", new RaftFacts.Heartbeat(term, 0));
        }
    }

    private static int idOf(Address address) {
        return (int) ((ExtendedUUID) address).getLeastSignificantBits();
    }

    private static List<Entry> entries(LogEntries entries) {
        List<Entry> all = new ArrayList<>();
        entries.forEach(entry -> all.add(Entry.of(entry.term, text(entry.command))));
        return all;
    }

    /** After it has installed a snapshot, a node has an entry without a command in its log. */
    private static String text(byte[] command) {
        return command == null ? "" : new String(command, UTF_8);
    }

    private static Summary summary(Message message) {
        RaftHeader raftHeader = message.getHeader(RAFT.RAFT_ID);
        RaftHeader header = raftHeader != null ? raftHeader : message.getHeader(ELECTION.ELECTION_ID);
        long term = header.currTerm();
        if (header instanceof AppendEntriesRequest m) {
            // The receiver ignores the position in a request without entries.
            return message.getObject() instanceof LogEntries sent && sent.size() > 0
                    ? new RaftFacts.AppendEntries(
                            term, m.prev_log_index, m.prev_log_term, entries(sent), m.leader_commit)
                    : new RaftFacts.Heartbeat(term, m.leader_commit);
        } else if (header instanceof AppendEntriesResponse m) {
            return m.result.success()
                    ? new RaftFacts.Ack(term, m.result.index())
                    : new Summary.Other("Refusal term " + term + " index " + m.result.index());
        } else if (header instanceof InstallSnapshotRequest m) {
            return new RaftFacts.InstallSnapshot(term, m.last_included_index, m.last_included_term);
        }
        // The headers of elections are in another package since release 1.0.12.
        String type = header.getClass().getSimpleName();
        return type.equals("VoteResponse") ? new RaftFacts.Promise(term) : new Summary.Other(type + " term " + term);
    }

    /** What is below and above the two protocols. */
    private final class Stack extends Protocol {
        @Override
        public Object up(Event event) {
            return null;
        }

        @Override
        public Object down(Message message) {
            message.setSrc(raft.getAddress());
            Summary summary = summary(message);
            for (Address to : message.dest() == null ? members : List.of(message.dest())) {
                if (idOf(to) != host.id() || !message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK)) {
                    host.send(idOf(to), message, summary);
                }
            }
            return null;
        }
    }

    /** The library's own log. It reports each change. */
    private final class Disk extends FileBasedLog {
        @Override
        public Log currentTerm(long newTerm) {
            host.stored(new RaftFacts.StoreTerm(newTerm, 0));
            return super.currentTerm(newTerm);
        }

        @Override
        public long append(long index, LogEntries entries) {
            host.stored(new RaftFacts.StoreLog(index, entries(entries)));
            return super.append(index, entries);
        }

        @Override
        public void deleteAllEntriesStartingFrom(long index) {
            host.stored(new RaftFacts.StoreLog(index, List.of()));
            super.deleteAllEntriesStartingFrom(index);
        }

        @Override
        public void reinitializeTo(long index, LogEntry last) {
            super.reinitializeTo(index, last);
            host.stored(new RaftFacts.StoreSnapshot(index, last.term));
            host.stored(new RaftFacts.StoreLog(index + 1, List.of()));
            host.stored(new RaftFacts.StoreTerm(currentTerm(), 0));
        }
    }

    /** Counts the commands. The log has no other entries, so the count is the index. */
    private final class Counter implements StateMachine {
        private long index;

        @Override
        public byte[] apply(byte[] data, int offset, int length, boolean isAnswered) {
            String command = text(data);
            if (command.isEmpty()) {
                index++;
            } else if (!command.equals(QUERY)) {
                host.applied(++index, command);
            }
            return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            index = in.readLong();
            host.restored(index);
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            out.writeLong(index);
        }
    }
}
