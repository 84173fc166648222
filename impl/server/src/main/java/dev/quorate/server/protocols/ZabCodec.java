package dev.quorate.server.protocols;

import dev.quorate.core.Command;
import dev.quorate.server.replica.ProtocolCodec;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.server.wire.RecordFormats;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.zookeeper.ConnectionId;
import dev.quorate.zab.zookeeper.PeerConnections;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The messages between Zab servers, and the records of a server's durable state. */
public final class ZabCodec implements ProtocolCodec<ServerState, ServerEvent, ServerMessage> {
    /** A change of a server's durable state. */
    private sealed interface DiskRecord {
        /** The epochs, and whether the disk was replaced. */
        record Epochs(long accepted, long current, boolean replaced) implements DiskRecord {}

        /** The history is kept up to an index, and then continues with these transactions. */
        record Transactions(long kept, List<Transaction> transactions) implements DiskRecord {}

        /** The transactions up to an index were replaced by a snapshot with this state. */
        record Compacted(long index, List<Command> state) implements DiskRecord {}

        /** Another server's history has replaced the whole history. */
        record Adopted(History history) implements DiskRecord {}

        /** A follower begins to receive an initial history, which starts as its own. */
        record InitialBegun() implements DiskRecord {}

        /**
         * The next record changes the initial history, which a restart forgets. It is written as it arrives, because it may
         * be too long for one record.
         */
        record OfInitial() implements DiskRecord {}

        /** The initial history has replaced the history. */
        record InitialAdopted() implements DiskRecord {}
    }

    private static final RecordFormats FORMATS = new RecordFormats()
            .counters()
            // The number of a boot is random, so it may be negative.
            .with(ConnectionId.class, new RecordFormats().of(ConnectionId.class))
            .kinds(
                    Message.class,
                    Message.CEpoch.class,
                    Message.NewEpoch.class,
                    Message.AckEpoch.class,
                    Message.Diff.class,
                    Message.Trunc.class,
                    Message.Snap.class,
                    Message.Continue.class,
                    Message.NewLeader.class,
                    Message.AckLeader.class,
                    Message.CommitLeader.class,
                    Message.Propose.class,
                    Message.Ack.class,
                    Message.Commit.class,
                    Message.Ping.class,
                    Message.PingReply.class);

    private static final ByteFormat<ServerMessage> MESSAGES = FORMATS.ofKinds(
            ServerMessage.class,
            ServerMessage.ElectionMessage.class,
            ServerMessage.ZabMessage.class,
            ServerMessage.Heartbeat.class,
            ServerMessage.HangUp.class,
            ServerMessage.Connectivity.class);

    private static final ByteFormat<DiskRecord> RECORDS = FORMATS.ofKinds(
            DiskRecord.class,
            DiskRecord.Epochs.class,
            DiskRecord.Transactions.class,
            DiskRecord.Compacted.class,
            DiskRecord.Adopted.class,
            DiskRecord.InitialBegun.class,
            DiskRecord.OfInitial.class,
            DiskRecord.InitialAdopted.class);

    @Override
    public ByteFormat<ServerMessage> messages() {
        return MESSAGES;
    }

    @Override
    public void changes(ServerState before, ServerEvent event, ServerState after, Encoder out) {
        Node s = before.zab();
        Node t = after.zab();
        if (s.acceptedEpoch() != t.acceptedEpoch()
                || s.currentEpoch() != t.currentEpoch()
                || s.replaced() != t.replaced()) {
            RECORDS.write(out, epochs(t));
        }
        if (!isSame(s.history(), t.history())) {
            boolean adopts = t.history().length() > 0 && isSame(s.initialHistory(), t.history());
            RECORDS.write(out, adopts ? new DiskRecord.InitialAdopted() : change(s.history(), event, t.history()));
        }
        if (s.phase() == Phase.DISCOVERY
                && t.phase() == Phase.SYNCHRONIZATION
                && isSame(t.initialHistory(), t.history())) {
            RECORDS.write(out, new DiskRecord.InitialBegun());
        } else if (!isSame(s.initialHistory(), t.initialHistory()) && !isSame(t.initialHistory(), History.EMPTY)) {
            // Its end needs no record, and must have none: a server also restarts because its disk is full.
            writeInitial(out, change(s.initialHistory(), event, t.initialHistory()));
        }
    }

    @Override
    public boolean abandonsRecords(ServerState before, ServerState after) {
        History initial = before.zab().initialHistory();
        return initial.length() > 0
                && isSame(after.zab().initialHistory(), History.EMPTY)
                && !isSame(initial, after.zab().history());
    }

    private static void writeInitial(Encoder out, DiskRecord change) {
        RECORDS.write(out, new DiskRecord.OfInitial());
        RECORDS.write(out, change);
    }

    private static DiskRecord change(History before, ServerEvent event, History after) {
        if (event instanceof ServerEvent.CompactHistory compact) {
            return new DiskRecord.Compacted(compact.index(), after.snapshot().state());
        }
        boolean sameStart = after.snapshot().lastIndex() == before.snapshot().lastIndex()
                && after.snapshot().lastZxid().equals(before.snapshot().lastZxid());
        long kept = sameStart ? kept(before, after) : 0;
        return sameStart ? new DiskRecord.Transactions(kept, after.after(kept)) : new DiskRecord.Adopted(after);
    }

    /**
     * Whether a step has left the history unchanged. Equal histories that are different objects are written again,
     * which is cheaper than comparing them.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(History before, History after) {
        return before == after;
    }

    /** The last index up to which two histories agree. If both contain the same zxid, they agree up to it. */
    private static long kept(History before, History after) {
        long index = Math.min(before.length(), after.length());
        while (index > before.snapshot().lastIndex() && !before.zxidAt(index).equals(after.zxidAt(index))) {
            index--;
        }
        return index;
    }

    private static DiskRecord.Epochs epochs(Node s) {
        return new DiskRecord.Epochs(s.acceptedEpoch(), s.currentEpoch(), s.replaced());
    }

    @Override
    public ServerState replay(ServerState s, Decoder in) {
        DiskRecord record = RECORDS.read(in);
        History history = s.zab().history();
        History initial = s.zab().initialHistory();
        return switch (record) {
            case DiskRecord.Epochs epochs -> server(epochs, history, initial);
            case DiskRecord.InitialBegun _ -> server(epochs(s.zab()), history, history);
            case DiskRecord.OfInitial _ -> server(epochs(s.zab()), history, replay(initial, RECORDS.read(in), in));
            case DiskRecord.InitialAdopted _ -> {
                in.check(initial.length() > 0, "an initial history to adopt");
                yield server(epochs(s.zab()), initial, History.EMPTY);
            }
            default -> server(epochs(s.zab()), replay(history, record, in), initial);
        };
    }

    /** The lost records may have begun an initial history. */
    @Override
    public ServerState afterLostRecords(ServerState s) {
        return server(epochs(s.zab()), s.zab().history(), s.zab().history());
    }

    /**
     * Finds where a leader has truncated the initial history: the entries after that were not committed then. Any
     * record that does not change the initial history may have ended that synchronization, so it resets the answer.
     */
    @Override
    public long lastToStay(long before, Decoder in) {
        long last = before;
        while (in.hasMore()) {
            if (!(RECORDS.read(in) instanceof DiskRecord.OfInitial)) {
                last = Long.MAX_VALUE;
            } else if (RECORDS.read(in) instanceof DiskRecord.Transactions cut
                    && cut.transactions().isEmpty()) {
                last = Math.min(last, cut.kept());
            }
        }
        return last;
    }

    private static History replay(History history, DiskRecord record, Decoder in) {
        long first = history.snapshot().lastIndex();
        if (record instanceof DiskRecord.Transactions more) {
            in.check(more.kept() >= first && more.kept() <= history.length(), "transactions that continue the history");
            return history.upTo(more.kept()).extended(more.transactions());
        } else if (record instanceof DiskRecord.Compacted compacted) {
            in.check(compacted.index() > first && compacted.index() <= history.length(), "an index in the history");
            return history.compacted(compacted.index(), commands -> compacted.state());
        }
        in.check(record instanceof DiskRecord.Adopted, "a change of a history");
        return ((DiskRecord.Adopted) record).history();
    }

    private static ServerState server(DiskRecord.Epochs epochs, History history, History initial) {
        return new ServerState(
                Node.onDisk(epochs.accepted(), epochs.current(), history, epochs.replaced())
                        .withInitialHistory(initial),
                dev.quorate.zab.election.Node.INITIAL,
                PeerConnections.none(0));
    }

    @Override
    public Stream<Consumer<Encoder>> checkpoint(ServerState s) {
        History own = s.zab().history();
        History initial = s.zab().initialHistory();
        Stream<DiskRecord> first = Stream.concat(Stream.of(epochs(s.zab())), records(own));
        Stream<DiskRecord> received = initial.length() == 0 ? Stream.empty() : records(initial);
        if (!isSame(initial, History.EMPTY) && initial.snapshot().equals(own.snapshot())) {
            // Otherwise a start would have the common part in memory twice. Salvage needs the cut; see lastToStay.
            long kept = kept(own, initial);
            first = Stream.concat(first, Stream.of(new DiskRecord.InitialBegun()));
            received = Stream.concat(
                    kept < own.length() ? Stream.of(new DiskRecord.Transactions(kept, List.of())) : Stream.empty(),
                    transactions(initial, kept + 1));
        }
        return Stream.concat(
                first.map(record -> out -> RECORDS.write(out, record)),
                received.map(record -> out -> writeInitial(out, record)));
    }

    private static Stream<DiskRecord> records(History history) {
        return Stream.concat(
                Stream.of(new DiskRecord.Adopted(new History(history.snapshot(), List.of()))),
                transactions(history, history.snapshot().lastIndex() + 1));
    }

    private static Stream<DiskRecord> transactions(History history, long firstIndex) {
        return LongStream.rangeClosed(firstIndex, history.length())
                .mapToObj(i -> new DiskRecord.Transactions(i - 1, List.of(history.at(i))));
    }
}
