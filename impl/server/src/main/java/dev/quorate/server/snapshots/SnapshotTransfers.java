package dev.quorate.server.snapshots;

import dev.quorate.core.NodeId;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.turns.BackgroundTask;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.zookeeper.Change.Kind;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies snapshots between replicas. A replica that needs a snapshot requests it in pieces, a few at a time. Lost pieces
 * are requested again. Each piece is requested by its offset, so a transfer can continue from another replica that has
 * the same snapshot.
 */
public final class SnapshotTransfers implements Service {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTransfers.class);

    // The kinds of messages.
    private static final int REQUEST = 0;
    private static final int PIECE = 1;
    private static final int GONE = 2;
    private static final int STILL_FETCHING = 3;
    private static final int DAMAGED = 4;

    /** How many pieces may be requested and not written yet, at first and on a slow link. */
    private static final int WINDOW = 8;

    /** The same on a fast link. */
    private static final int MAX_WINDOW = 32;

    /** In between, the window has as many pieces as the bytes per second, divided by this. */
    private static final long RATE_PER_PIECE = 256 << 10;

    /** After this many microseconds without a new piece, pieces are requested again for the first time. */
    private static final long RETRY = 500_000;

    /** After this many microseconds without a new piece, the transfer ends. */
    private static final long GIVE_UP = 5_000_000;

    /**
     * A new leader has another snapshot. It must lead for this many microseconds before the transfer of the old one ends.
     * Otherwise a few elections in a row could undo the work of minutes.
     */
    private static final long SWITCH_AFTER = 5_000_000;

    /** It ends sooner if its sender is silent for this many microseconds. The new leader may need this replica now. */
    private static final long SENDER_GONE = 2_000_000;

    /** After a failure of the disk, no transfer starts for this many microseconds. */
    private static final long PAUSE = 1_000_000;

    /** For this many microseconds after its last message, a replica counts as one that fetches a snapshot. */
    private static final long FETCHING = 1_500_000;

    private final NodeId self;
    private final SnapshotStore store;
    private final Network network;
    private final int pieceBytes;
    private final Pace sending;
    private final Encoder encoder = new Encoder();
    private long now;

    // For the snapshot that this replica needs.
    private final BackgroundTask<Saved> saving;
    private Optional<Fetch> fetch = Optional.empty();
    private Optional<Fetch> abandoned = Optional.empty();
    private long pausedUntil = Long.MIN_VALUE;

    /** Since when another snapshot than the one that is being fetched is needed. */
    private long otherSince = Long.MAX_VALUE;

    private boolean progressed;
    private boolean failed;

    // For the snapshots that others need.
    private final BackgroundTask<List<Answer>> reading;
    private final Deque<Request> requests = new ArrayDeque<>();
    private List<Request> beingRead = List.of();
    private final Map<NodeId, Asked> asked = new TreeMap<>();

    private record Request(NodeId from, SnapshotReference snapshot, long offset) {}

    private record Answer(Request to, Optional<SnapshotStore.Piece> piece) {}

    private record Asked(SnapshotReference snapshot, long micros) {}

    private record Saved(Fetch of, long until) {}

    /** A snapshot that is being fetched. */
    private final class Fetch {
        private final SnapshotReference snapshot;
        private final SnapshotStore.Receipt receipt;
        private final List<ByteBuffer> arrived = new ArrayList<>();
        private final long begun = now;
        private NodeId from;

        /** The length of the file; unknown until the first piece arrives. */
        private long size = Long.MAX_VALUE;

        private long written;
        private long received;
        private long requested;
        private long lastNews = now;
        private long lastRequest = now;
        private long lastReminder = now;

        /** Where a piece was found to be missing. */
        private long gap = -1;

        /** The time after which pieces are requested again. It grows, or else the copies would fill a slow link. */
        private long retry = RETRY;

        /** Whether the sender has not answered for too long. The transfer may continue from another one. */
        private boolean stalled;

        Fetch(SnapshotReference snapshot, NodeId from) {
            this.snapshot = snapshot;
            this.from = from;
            receipt = store.receive(snapshot);
        }

        void take(long offset, long itsSize, ByteBuffer bytes) {
            if (offset == received && bytes.hasRemaining()) {
                size = itsSize;
                received += bytes.remaining();
                requested = Math.max(requested, received);
                arrived.add(bytes);
                lastNews = now;
                progressed = true;
            } else if (offset == received && received < size) {
                // The sender's file ends too early.
                reportDamage();
            } else if (offset > received && gap < received) {
                gap = received;
                requested = received;
            }
        }

        void reportDamage() {
            network.send(from, begin(DAMAGED, snapshot).toBytes());
        }

        void continueFrom(NodeId other) {
            if (stalled || !from.equals(other)) {
                from = other;
                stalled = false;
                retry = RETRY;
                lastNews = now;
                requested = received;
            }
        }

        void request() {
            if (now - Math.max(lastNews, lastRequest) >= retry) {
                retry = Math.min(2 * retry, GIVE_UP / 2);
                requested = received;
            }
            while (!stalled && requested < Math.min(size, written + window() * pieceBytes)) {
                begin(REQUEST, snapshot).number(requested);
                network.send(from, encoder.toBytes());
                requested += pieceBytes;
                lastRequest = now;
            }
        }

        /**
         * Suppose that a slow disk needs two seconds for one window. The sender would take the silence for the end of the
         * transfer, and again send entries that are of no use yet.
         */
        void remind() {
            if (now - Math.max(lastRequest, lastReminder) >= RETRY && now - lastNews < GIVE_UP) {
                network.send(from, begin(STILL_FETCHING, snapshot).toBytes());
                lastReminder = now;
            }
        }

        /** On a slow link, a wide window would only delay the other messages. */
        private long window() {
            long perSecond = written * 1000 / (1 + (now - begun) / 1000);
            return Math.max(WINDOW, Math.min(MAX_WINDOW, perSecond / RATE_PER_PIECE));
        }

        void save() {
            if (!saving.isIdle() || arrived.isEmpty()) {
                return;
            }
            List<ByteBuffer> pieces = List.copyOf(arrived);
            arrived.clear();
            long until = received;
            boolean complete = received == size;
            saving.start(() -> {
                receipt.write(pieces);
                if (complete) {
                    receipt.end();
                    LOG.info("{}: received the snapshot {}, {} bytes", self, snapshot.applied(), until);
                }
                return new Saved(this, until);
            });
        }
    }

    /**
     * @param pieceBytes how many bytes of a snapshot a message contains
     * @param sending how fast pieces are sent
     * @param finished called when a background task has ended
     */
    public SnapshotTransfers(
            NodeId self,
            SnapshotStore store,
            Network network,
            int pieceBytes,
            Pace sending,
            Executor background,
            Runnable finished) {
        this.self = self;
        this.store = store;
        this.network = network;
        this.pieceBytes = pieceBytes;
        this.sending = sending;
        saving = new BackgroundTask<>(background, finished);
        reading = new BackgroundTask<>(background, finished);
    }

    @Override
    public Kind kind() {
        return Kind.SNAPSHOTS;
    }

    private Encoder begin(int message, SnapshotReference snapshot) {
        return Kind.SNAPSHOTS
                .begin(encoder)
                .number(message)
                .number(snapshot.applied())
                .number(snapshot.digest());
    }

    @Override
    public void receive(NodeId from, Decoder in) {
        int message = in.natural();
        SnapshotReference snapshot = new SnapshotReference(in.number(), in.number());
        if (message == REQUEST) {
            long offset = in.number();
            in.check(offset >= 0, "an offset of 0 or more");
            in.end();
            asked.put(from, new Asked(snapshot, now));
            enqueue(new Request(from, snapshot, offset));
            return;
        }
        Optional<Fetch> awaited = fetch.filter(one -> one.snapshot.equals(snapshot) && one.from.equals(from));
        if (message == PIECE) {
            long offset = in.number();
            long size = in.number();
            ByteBuffer bytes = in.buffer();
            in.end();
            awaited.ifPresent(one -> one.take(offset, size, bytes));
        } else if (message == STILL_FETCHING) {
            in.end();
            asked.put(from, new Asked(snapshot, now));
        } else if (message == DAMAGED) {
            in.end();
            store.suspect(snapshot);
        } else if (message == GONE && awaited.isPresent()) {
            LOG.info("{}: {} does not have the snapshot {} any more", self, from, snapshot.applied());
            end();
        }
    }

    @Override
    public long turn(long micros) {
        now = micros;
        answer();
        saved();
        dropAbandoned();
        fetch.ifPresent(Fetch::save);
        fetch.ifPresent(Fetch::request);
        fetch.ifPresent(Fetch::remind);
        return isFetchingAny() ? now + RETRY : Long.MAX_VALUE;
    }

    // The snapshot that this replica needs.

    /**
     * Starts to fetch a snapshot, or continues. There is only one transfer at a time. One of another snapshot ends if it is
     * not needed again soon; until then, the call has no effect.
     *
     * @param from a replica that has the snapshot
     */
    public void fetch(SnapshotReference snapshot, NodeId from) {
        if (fetch.isPresent() && fetch.get().snapshot.equals(snapshot)) {
            otherSince = Long.MAX_VALUE;
            fetch.get().continueFrom(from);
        } else if (now >= pausedUntil && !keepsOther()) {
            end();
            LOG.info("{}: fetching the snapshot {} from {}", self, snapshot.applied(), from);
            fetch = Optional.of(new Fetch(snapshot, from));
        }
    }

    /** Whether the transfer of another snapshot continues, because the new one may not be needed for long. */
    private boolean keepsOther() {
        otherSince = Math.min(otherSince, now);
        return isFetchingAny()
                && fetch.get().received > 0
                && now - otherSince < SWITCH_AFTER
                && (isSaving() || now - fetch.get().lastNews < SENDER_GONE);
    }

    /**
     * Ends a transfer that has become needless, because the next leader still had the entries. Suppose that it went on, and
     * its sender led again. With Multi-Paxos, this replica would get no proposal until the whole state is copied.
     */
    public void cancelIf(Predicate<SnapshotReference> isNeedless) {
        if (fetch.isPresent() && isNeedless.test(fetch.get().snapshot)) {
            end();
        }
    }

    /** Whether a snapshot is being fetched. If not, it is in the store, or the transfer has failed. */
    public boolean isFetching(SnapshotReference snapshot) {
        return isFetchingAny() && fetch.get().snapshot.equals(snapshot);
    }

    public boolean isFetchingAny() {
        return fetch.isPresent() && !fetch.get().stalled;
    }

    /** Whether something has arrived since the last call. */
    public boolean hasProgressed() {
        boolean has = progressed;
        progressed = false;
        return has;
    }

    /** Whether pieces from another replica are being written. */
    public boolean isSaving() {
        return !saving.isIdle();
    }

    /** Whether pieces for another replica are being read. */
    public boolean isReading() {
        return !reading.isIdle();
    }

    /** Whether the disk has refused a snapshot since the last call. */
    public boolean hasFailed() {
        boolean has = failed;
        failed = false;
        return has;
    }

    private void end() {
        // While an earlier transfer still has the file, this one has written nothing.
        abandoned = abandoned.or(() -> fetch);
        fetch = Optional.empty();
        otherSince = Long.MAX_VALUE;
    }

    private void dropAbandoned() {
        if (abandoned.isPresent() && saving.isIdle()) {
            Fetch one = abandoned.get();
            abandoned = Optional.empty();
            saving.start(() -> {
                one.receipt.drop();
                return new Saved(one, 0);
            });
        }
    }

    private void saved() {
        try {
            Optional<Saved> saved = saving.poll();
            if (saved.isPresent() && fetch.equals(Optional.of(saved.get().of()))) {
                Fetch one = fetch.get();
                one.written = saved.get().until();
                one.lastNews = now;
                progressed = true;
                if (one.written == one.size) {
                    fetch = Optional.empty();
                } else if (store.has(List.of(one.snapshot.command()))) {
                    end();
                }
            }
        } catch (DiskException | DiskFullException | UncheckedIOException e) {
            LOG.warn("{}: could not save a snapshot from another server, will try again: {}", self, e.getMessage());
            pausedUntil = now + PAUSE;
            // A damaged copy may be the fault of its sender.
            failed = !(e instanceof DiskException);
            if (!failed) {
                fetch.ifPresent(Fetch::reportDamage);
            }
            end();
        }
        if (fetch.isPresent() && !fetch.get().stalled && saving.isIdle() && now - fetch.get().lastNews > GIVE_UP) {
            LOG.warn("{}: {} does not send its snapshot any more", self, fetch.get().from);
            fetch.get().stalled = true;
        }
    }

    // The snapshots that others need.

    /** The replicas that are fetching a snapshot from this one. */
    public Set<NodeId> fetching() {
        asked.values().removeIf(last -> now - last.micros() > FETCHING);
        return new TreeSet<>(asked.keySet());
    }

    /** The snapshots that others are fetching from this replica. */
    public List<SnapshotReference> fetched() {
        return asked.values().stream().map(Asked::snapshot).toList();
    }

    /** Sends the pieces that were read, and starts to read the next ones. */
    private void answer() {
        List<Answer> answers = List.of();
        try {
            answers = reading.poll().orElse(List.of());
        } catch (UncheckedIOException e) {
            LOG.warn("{}: could not read a snapshot for another server: {}", self, e.getMessage());
        }
        answers.forEach(this::send);
        beingRead = reading.isIdle() ? List.of() : beingRead;
        if (reading.isIdle() && !requests.isEmpty()) {
            List<Request> next = new ArrayList<>();
            while (!requests.isEmpty() && next.size() < WINDOW) {
                next.add(requests.poll());
            }
            beingRead = next;
            reading.start(() -> next.stream().map(this::read).toList());
        }
    }

    /** A slow disk is asked again for what it has not read yet. It must not read that twice. */
    private void enqueue(Request request) {
        if (requests.contains(request) || beingRead.contains(request)) {
            return;
        }
        // The receiver takes pieces only in order. After a loss, it asks for all later ones again.
        Predicate<Request> isLater = one -> one.from().equals(request.from()) && one.offset() > request.offset();
        requests.removeIf(isLater);
        beingRead = beingRead.stream().filter(isLater.negate()).toList();
        if (requests.stream().filter(one -> one.from().equals(request.from())).count() < 2 * MAX_WINDOW) {
            requests.add(request);
        }
    }

    private Answer read(Request request) {
        sending.take(pieceBytes);
        return new Answer(request, store.piece(request.snapshot(), request.offset(), pieceBytes));
    }

    private void send(Answer answer) {
        Request to = answer.to();
        if (answer.piece().isPresent()) {
            begin(PIECE, to.snapshot())
                    .number(to.offset())
                    .number(answer.piece().get().size())
                    .buffer(answer.piece().get().bytes());
        } else {
            begin(GONE, to.snapshot());
        }
        network.send(to.from(), encoder.toBytes());
    }
}
