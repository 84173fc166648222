package dev.quorate.server.protocols;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Message.AppendEntries;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Message.InstallSnapshot;
import dev.quorate.raft.complete.Message.PreVote;
import dev.quorate.raft.complete.Message.PreVoteReply;
import dev.quorate.raft.complete.Message.RequestVote;
import dev.quorate.raft.complete.Message.RequestVoteReply;
import dev.quorate.raft.complete.Message.TimeoutNow;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.Snapshot;
import dev.quorate.server.replica.ProtocolCodec;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.server.wire.RecordFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The messages of Raft, and the records of a node's durable state. */
public final class RaftCodec implements ProtocolCodec<Node, Event, Message> {
    /** A change of a node's durable state. */
    private sealed interface DiskRecord {
        /** The node's term, and its vote in that term. */
        record Vote(long term, Optional<NodeId> votedFor) implements DiskRecord {}

        /** The log is kept up to an index, and then continues with these entries. */
        record Entries(long kept, List<Entry> entries) implements DiskRecord {}

        /** The entries up to an index were replaced by a snapshot with this state. */
        record Compacted(long index, List<Command> state) implements DiskRecord {}

        /** A leader's snapshot has replaced everything that it covers. */
        record Installed(Snapshot snapshot) implements DiskRecord {}
    }

    private static final RecordFormats FORMATS =
            new RecordFormats().counters().kinds(Entry.class, Entry.Client.class, Entry.NoOp.class, Entry.Change.class);

    private static final ByteFormat<Message> MESSAGES = FORMATS.ofKinds(
            Message.class,
            PreVote.class,
            PreVoteReply.class,
            RequestVote.class,
            RequestVoteReply.class,
            AppendEntries.class,
            AppendEntriesReply.class,
            InstallSnapshot.class,
            TimeoutNow.class);

    private static final ByteFormat<DiskRecord> RECORDS = FORMATS.ofKinds(
            DiskRecord.class,
            DiskRecord.Vote.class,
            DiskRecord.Entries.class,
            DiskRecord.Compacted.class,
            DiskRecord.Installed.class);

    @Override
    public ByteFormat<Message> messages() {
        return MESSAGES;
    }

    @Override
    public void changes(Node before, Event event, Node after, Encoder out) {
        if (before.currentTerm() != after.currentTerm() || !before.votedFor().equals(after.votedFor())) {
            RECORDS.write(out, vote(after));
        }
        if (!isSame(before.log(), after.log())) {
            RECORDS.write(out, change(before.log(), event, after.log()));
        }
    }

    private static DiskRecord change(Log before, Event event, Log after) {
        if (event instanceof Event.Compact compact) {
            return new DiskRecord.Compacted(compact.index(), after.snapshot().state());
        } else if (event instanceof Event.Receive receive && receive.message() instanceof InstallSnapshot install) {
            return new DiskRecord.Installed(install.snapshot());
        }
        return entries(after, kept(before, after), after.lastIndex());
    }

    /**
     * Whether a step has left the log unchanged. Equal logs that are different objects are written again, which is
     * cheaper than comparing them.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Log before, Log after) {
        return before == after;
    }

    /**
     * The last index up to which two logs of a node agree. Neither may be compacted further than the other. If both
     * have the same term at an index, they agree from there back to the start, by the Log Matching Property (§5.3).
     */
    private static long kept(Log before, Log after) {
        long index = Math.min(before.lastIndex(), after.lastIndex());
        while (index > before.snapshot().lastIndex() && before.termAt(index) != after.termAt(index)) {
            index--;
        }
        return index;
    }

    private static DiskRecord vote(Node s) {
        return new DiskRecord.Vote(s.currentTerm(), s.votedFor());
    }

    /** Entries from index {@code kept + 1} to {@code last}. */
    private static DiskRecord entries(Log log, long kept, long last) {
        return new DiskRecord.Entries(kept, log.entriesBetween(kept + 1, last));
    }

    @Override
    public Node replay(Node s, Decoder in) {
        DiskRecord record = RECORDS.read(in);
        if (record instanceof DiskRecord.Vote vote) {
            return Node.onDisk(vote.term(), vote.votedFor(), s.log());
        }
        return Node.onDisk(s.currentTerm(), s.votedFor(), replay(s.log(), record, in));
    }

    private static Log replay(Log log, DiskRecord record, Decoder in) {
        long first = log.snapshot().lastIndex();
        if (record instanceof DiskRecord.Entries more) {
            in.check(more.kept() >= first && more.kept() <= log.lastIndex(), "entries that continue the log");
            return log.merge(more.kept(), more.entries());
        } else if (record instanceof DiskRecord.Compacted compacted) {
            in.check(compacted.index() > first && compacted.index() <= log.lastIndex(), "an index in the log");
            return log.compacted(compacted.index(), commands -> compacted.state());
        }
        Snapshot snapshot = ((DiskRecord.Installed) record).snapshot();
        in.check(snapshot.lastIndex() > first, "a snapshot newer than the log's");
        return log.installed(snapshot);
    }

    @Override
    public Stream<Consumer<Encoder>> checkpoint(Node s) {
        Log log = s.log();
        long first = log.snapshot().lastIndex() + 1;
        Stream<DiskRecord> start =
                first == 1 ? Stream.of(vote(s)) : Stream.of(vote(s), new DiskRecord.Installed(log.snapshot()));
        return Stream.concat(
                        start, LongStream.rangeClosed(first, log.lastIndex()).mapToObj(i -> entries(log, i - 1, i)))
                .map(record -> out -> RECORDS.write(out, record));
    }
}
