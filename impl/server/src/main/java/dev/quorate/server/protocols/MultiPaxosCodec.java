package dev.quorate.server.protocols;

import dev.quorate.core.Command;
import dev.quorate.core.PersistentList;
import dev.quorate.paxos.multi.complete.Event;
import dev.quorate.paxos.multi.complete.Message;
import dev.quorate.paxos.multi.complete.Message.Accept;
import dev.quorate.paxos.multi.complete.Message.Accepted;
import dev.quorate.paxos.multi.complete.Message.CatchUp;
import dev.quorate.paxos.multi.complete.Message.Commit;
import dev.quorate.paxos.multi.complete.Message.CommitReply;
import dev.quorate.paxos.multi.complete.Message.InstallSnapshot;
import dev.quorate.paxos.multi.complete.Message.PreVote;
import dev.quorate.paxos.multi.complete.Message.PreVoteReply;
import dev.quorate.paxos.multi.complete.Message.Prepare;
import dev.quorate.paxos.multi.complete.Message.Promise;
import dev.quorate.paxos.multi.complete.Message.Refusal;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Proposal;
import dev.quorate.paxos.multi.complete.Snapshot;
import dev.quorate.server.replica.ProtocolCodec;
import dev.quorate.server.service.CommandFormat;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.server.wire.RecordFormats;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The messages of Multi-Paxos, and the records of a node's durable state. */
public final class MultiPaxosCodec implements ProtocolCodec<Node, Event, Message> {
    /** A change of a node's durable state. */
    private sealed interface DiskRecord {
        /** The node has promised a ballot. */
        record Promised(long ballot) implements DiskRecord {}

        /** The node has accepted a proposal in a slot. */
        record Accepted(long slot, Proposal proposal) implements DiskRecord {}

        /** A new leader has proposed again in all slots after {@code kept}. */
        record Proposed(long kept, List<Proposal> proposals) implements DiskRecord {}

        /** The slots up to an index were replaced by a snapshot with this state. */
        record Compacted(long index, List<Command> state) implements DiskRecord {}

        /** A leader's snapshot has replaced the slots that it covers. */
        record Installed(Snapshot snapshot) implements DiskRecord {}

        /** The node began with an empty disk, in place of one that was lost. */
        record Replaced(long ballot) implements DiskRecord {}

        /** The node has learned what was chosen before its disk was replaced. */
        record Recovered() implements DiskRecord {}

        /** The proposals so far were accepted in a window of {@link #OLD_WINDOW} slots, whatever their size. */
        record Migrated() implements DiskRecord {}
    }

    /** From this format of data folders on, the window limits bytes, too. */
    private static final int FIRST_WITH_BYTE_WINDOW = 8;

    private static final int OLD_WINDOW = 32;

    /** More holes than a leader can leave, which would have to propose this far ahead of the chosen slots. */
    private static final int MAX_HOLES = 1 << 20;

    private static final RecordFormats FORMATS = new RecordFormats()
            .counters()
            .with(Proposal.class, new ByteFormat<>(MultiPaxosCodec::write, MultiPaxosCodec::proposal));

    private static final ByteFormat<Message> MESSAGES = FORMATS.ofKinds(
            Message.class,
            Prepare.class,
            Promise.class,
            Accept.class,
            Accepted.class,
            Commit.class,
            CommitReply.class,
            CatchUp.class,
            InstallSnapshot.class,
            Refusal.class,
            PreVote.class,
            PreVoteReply.class);

    private static final ByteFormat<DiskRecord> RECORDS = FORMATS.ofKinds(
            DiskRecord.class,
            DiskRecord.Promised.class,
            DiskRecord.Accepted.class,
            DiskRecord.Proposed.class,
            DiskRecord.Compacted.class,
            DiskRecord.Installed.class,
            DiskRecord.Replaced.class,
            DiskRecord.Recovered.class,
            DiskRecord.Migrated.class);

    static Optional<ByteBuffer> migration(long format) {
        return format < FIRST_WITH_BYTE_WINDOW
                ? Optional.of(ByteBuffer.wrap(RECORDS.toBytes(new DiskRecord.Migrated())))
                : Optional.empty();
    }

    /**
     * How many slots after the commit index a command may be. A command from an old log keeps its old window.
     *
     * <p>Suppose that an old log ends with five unchosen commands of 1 MB. Their size allows a window of only three slots,
     * so after a restart the node would take the first two as chosen. The mark is part of the command, because a leader
     * may propose it again, and the followers must accept it in the same window.
     */
    static int windowBySize(Command command) {
        return command.name().charAt(0) == CommandFormat.MIGRATED
                ? OLD_WINDOW
                : MultiPaxosComplete.windowBySize(command);
    }

    private static Proposal migrated(Proposal old) {
        return new Proposal(
                old.ballot(),
                old.command()
                        .map(command -> windowBySize(command) < OLD_WINDOW
                                ? new Command(CommandFormat.MIGRATED + command.name())
                                : command));
    }

    /** A hole needs no second byte to say that it has no command. */
    private static void write(Encoder out, Proposal proposal) {
        out.number(proposal.ballot());
        proposal.command().ifPresent(command -> out.bytes(command.name()));
    }

    private static Proposal proposal(Decoder in) {
        long ballot = in.counter();
        return ballot == 0 ? Proposal.HOLE : new Proposal(ballot, Optional.of(new Command(in.bytes())));
    }

    @Override
    public ByteFormat<Message> messages() {
        return MESSAGES;
    }

    @Override
    public void changes(Node before, Event event, Node after, Encoder out) {
        if (event instanceof Event.Replace) {
            RECORDS.write(out, new DiskRecord.Replaced(after.ballot()));
            return;
        }
        if (before.recovering() && !after.recovering()) {
            RECORDS.write(out, new DiskRecord.Recovered());
        }
        if (before.ballot() != after.ballot()) {
            RECORDS.write(out, new DiskRecord.Promised(after.ballot()));
        }
        if (!isSame(before, after)) {
            RECORDS.write(out, change(before, event, after));
        }
    }

    private static DiskRecord change(Node before, Event event, Node after) {
        return switch (event) {
            case Event.Compact compact ->
                new DiskRecord.Compacted(compact.index(), after.snapshot().state());
            case Event.Receive receive
            when receive.message() instanceof InstallSnapshot install -> new DiskRecord.Installed(install.snapshot());
            case Event.Receive receive
            when receive.message() instanceof Accept accept -> accepted(accept.slot(), after);
            case Event.ClientRequest _ -> accepted(after.lastSlot(), after);
            default -> new DiskRecord.Proposed(before.commitIndex(), logAfter(after, before.commitIndex()));
        };
    }

    /**
     * Whether a step has left the log unchanged. Equal logs that are different objects are written again, which is
     * cheaper than comparing them.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Node before, Node after) {
        return before.log() == after.log() && before.snapshot() == after.snapshot();
    }

    private static DiskRecord ballot(Node s) {
        return s.recovering() ? new DiskRecord.Replaced(s.ballot()) : new DiskRecord.Promised(s.ballot());
    }

    private static DiskRecord accepted(long slot, Node s) {
        return new DiskRecord.Accepted(slot, s.proposalAt(slot));
    }

    @Override
    public Node replay(Node s, Decoder in) {
        DiskRecord record = RECORDS.read(in);
        long first = s.snapshot().lastIndex();
        return switch (record) {
            case DiskRecord.Promised promised -> s.withBallot(promised.ballot());
            case DiskRecord.Accepted accepted -> accepted(s, accepted.slot(), accepted.proposal(), in);
            case DiskRecord.Proposed proposed -> {
                in.check(
                        proposed.kept() >= first && proposed.kept() <= s.lastSlot(), "proposals that continue the log");
                yield s.withLog(log(s).first((int) (proposed.kept() - first)).plusAll(proposed.proposals()));
            }
            case DiskRecord.Compacted compacted -> compacted(s, compacted.index(), compacted.state(), in);
            case DiskRecord.Installed installed -> {
                Snapshot snapshot = installed.snapshot();
                in.check(snapshot.lastIndex() > first, "a snapshot newer than the log's");
                yield s.withSnapshot(snapshot, logAfter(s, snapshot.lastIndex()));
            }
            case DiskRecord.Replaced replaced ->
                Node.INITIAL.withBallot(replaced.ballot()).withRecovering(true);
            case DiskRecord.Recovered _ -> s.withRecovering(false);
            case DiskRecord.Migrated _ ->
                s.withLog(s.log().stream().map(MultiPaxosCodec::migrated).toList());
        };
    }

    private static Node accepted(Node s, long slot, Proposal proposal, Decoder in) {
        PersistentList<Proposal> log = log(s);
        long i = slot - s.snapshot().lastIndex() - 1;
        in.check(i >= 0 && i - log.size() <= MAX_HOLES, "a slot near the end of the log");
        return s.withLog(
                i < log.size()
                        ? log.with((int) i, proposal)
                        : log.plusAll(Collections.nCopies((int) (i - log.size()), Proposal.HOLE))
                                .plus(proposal));
    }

    private static Node compacted(Node s, long index, List<Command> state, Decoder in) {
        in.check(index > s.snapshot().lastIndex() && index <= s.lastSlot(), "a slot in the log");
        for (long slot = s.snapshot().lastIndex() + 1; slot <= index; slot++) {
            in.check(s.proposalAt(slot).command().isPresent(), "no holes in the compacted slots");
        }
        return s.withSnapshot(new Snapshot(index, state), logAfter(s, index));
    }

    private static PersistentList<Proposal> log(Node s) {
        return PersistentList.from(s.log());
    }

    private static List<Proposal> logAfter(Node s, long index) {
        int size = s.log().size();
        return log(s).after((int) Math.min(index - s.snapshot().lastIndex(), size));
    }

    @Override
    public Stream<Consumer<Encoder>> checkpoint(Node s) {
        long first = s.snapshot().lastIndex() + 1;
        Stream<DiskRecord> start =
                first == 1 ? Stream.of(ballot(s)) : Stream.of(ballot(s), new DiskRecord.Installed(s.snapshot()));
        return Stream.concat(start, LongStream.rangeClosed(first, s.lastSlot()).mapToObj(slot -> accepted(slot, s)))
                .map(record -> out -> RECORDS.write(out, record));
    }
}
