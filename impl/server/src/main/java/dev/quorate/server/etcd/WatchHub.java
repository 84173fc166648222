package dev.quorate.server.etcd;

import static java.util.Objects.requireNonNull;

import dev.quorate.etcd.Event;
import dev.quorate.etcd.Leases;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Watch;
import dev.quorate.etcd.Watches;
import io.etcd.jetcd.api.Event.EventType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * All watches at this server. Most of them are up to date, and advance together. A watch is alone while it is behind, either
 * because it began at an early revision or because its client is slow. Nothing is queued for it, because the state contains
 * all events since the last compaction.
 */
final class WatchHub implements FrontEnd.Listener {
    /** About how many events a watch looks at before it is the turn of others. */
    private static final int TURN = 1000;

    /** At most this many watches catch up before the thread reads its sockets again; fewer if that takes long. */
    private static final int WATCHES_PER_TURN = 32;

    private static final long TURN_NANOS = 10_000_000;

    /** The watches that advance together look at about this many events, in all, before the thread reads its sockets again. */
    private static final long MAX_TOGETHER = 1_000_000;

    /** Sending costs much more than looking. After this time, the remaining watches fall behind, so that leases are renewed. */
    private static final long TOGETHER_NANOS = 250_000_000;

    /** They may always look at this many, even if others have used up the budget. */
    private static final long FEW_EVENTS = 100;

    /** Comparing this many characters of a key costs about as much as one more event. */
    private static final int KEY_CHARACTERS = 1024;

    private final FrontEnd frontEnd;
    private Optional<State> state = Optional.empty();

    @SuppressWarnings("NullAway.Init") // Set with the first state. No watch begins before that.
    private Watches<ClientWatch> current;

    private final Map<ClientWatch, Watch> behind = new HashMap<>();

    /** The watches that are behind and whose clients are ready. The streams take turns, and so do the watches of each. */
    private final Map<WatchStream, Set<ClientWatch>> next = new LinkedHashMap<>();

    private boolean isScheduled;

    /** The pause before the next turn. One huge revision takes seconds, and the renewal of a lease needs this thread several times. */
    private long restMillis;

    /** Whether only the revision is left of the state. Watches can begin and end, but not catch up. */
    private boolean isDropped;

    /** What is left of {@link #MAX_TOGETHER}. */
    private long budget = MAX_TOGETHER;

    /** The nanoseconds that sending has taken since the last turn, for however many states; and for one watch at most. */
    private long spent;

    private long longest;

    /** The clients that wait for a notification of their progress. */
    private final Set<WatchStream> owed = new LinkedHashSet<>();

    /** Messages of events. Many watches may need the same one. */
    private IdentityHashMap<Event, io.etcd.jetcd.api.Event> messages = new IdentityHashMap<>();

    WatchHub(FrontEnd frontEnd) {
        this.frontEnd = frontEnd;
    }

    /** The state up to which watches have been told. Empty before the server has reached one. */
    Optional<State> state() {
        return state;
    }

    @Override
    public void dropped() {
        isDropped = state.isPresent();
        state = state.map(old ->
                new State(Store.of(Store.EMPTY.keys(), List.of(), old.revision()), Leases.NONE, old.connections()));
    }

    @Override
    public void passed(State passed) {
        reached(passed);
    }

    @Override
    public void reached(State reached) {
        if (state.isEmpty()) {
            current = Watches.none(reached);
        } else if (isDropped) {
            isDropped = false;
            schedule();
        }
        state = Optional.of(reached);
        if (current.revision() == reached.revision()) {
            return;
        }
        // A snapshot that has replaced the state may not contain all events since the last one.
        if (current.revision() + 1 < reached.store().compacted()) {
            current.byId().keySet().forEach(this::fallBehind);
        }
        keepToBudget(reached);
        Watches.Advanced<ClientWatch> advanced = current.advance(reached);
        current = advanced.watches();
        boolean isMuch = budget < MAX_TOGETHER - MAX_TOGETHER / 100;

        for (Map.Entry<ClientWatch, List<Event>> each : advanced.events().entrySet()) {
            long start = frontEnd.nanos();
            // With few events, one long delay is more likely a pause of the process.
            send(each.getKey(), each.getValue(), spent - (isMuch ? 0 : longest) > TOGETHER_NANOS);
            long took = frontEnd.nanos() - start;
            spent += took;
            longest = Math.max(longest, took);
        }
        forgetMessages();
        if (!owed.isEmpty() || isMuch || spent > TURN_NANOS) {
            schedule();
        }
    }

    /** Lets the clients with the most work fall behind, until the others can advance. */
    private void keepToBudget(State reached) {
        if (current.byId().isEmpty()) {
            return;
        }
        List<Event> events = reached.store().eventsSince(current.revision() + 1);
        long ofRange = 0;
        Map<String, Long> ofKey = new LinkedHashMap<>();
        for (Event event : events) {
            long cost = 1L + event.key().length() / KEY_CHARACTERS;
            ofRange += cost;
            if (current.byKey().containsKey(event.key())) {
                ofKey.merge(event.key(), cost, Long::sum);
            }
        }
        List<Share> shares = new ArrayList<>();
        Set<ClientWatch> concerned = current.concernedRanges(events);
        for (ClientWatch watch : current.ranges()) {
            shares.add(new Share(
                    watch, concerned.contains(watch) ? ofRange : ofRange * Watches.SEARCH_STEPS / events.size()));
        }
        ofKey.forEach((key, cost) ->
                requireNonNull(current.byKey().get(key)).forEach(watch -> shares.add(new Share(watch, cost))));
        long work = shares.stream().mapToLong(Share::work).sum();
        // If some must go, half of the budget stays for the next states.
        long most = Math.max(FEW_EVENTS, work > budget ? budget / 2 : budget);
        if (work > most) {
            Map<WatchStream, Long> ofStream = new HashMap<>();
            shares.forEach(share -> ofStream.merge(share.watch().stream, share.work(), Long::sum));
            shares.sort(Comparator.<Share>comparingLong(share -> requireNonNull(ofStream.get(share.watch().stream)))
                    .thenComparingLong(Share::work));
        }
        while (work > most) {
            Share last = shares.removeLast();
            fallBehind(last.watch());
            work -= last.work();
        }
        budget -= work;
    }

    /** How many events a watch has to look at. */
    private record Share(ClientWatch watch, long work) {}

    private void send(ClientWatch watch, List<Event> events, boolean isLate) {
        OptionalLong left = isLate ? OptionalLong.of(events.get(0).revision()) : watch.stream.send(watch, events);
        // A connection that was closed to make room has lost its watches.
        if (left.isPresent() && current.byId().containsKey(watch)) {
            fallBehind(watch);
            continueAt(watch, left.getAsLong());
        }
    }

    private void continueAt(ClientWatch watch, long revision) {
        behind.computeIfPresent(watch, (same, later) -> new Watch(later.keys(), revision));
    }

    private void fallBehind(ClientWatch watch) {
        Watch progress = current.get(watch);
        current = current.remove(watch);
        add(watch, progress);
    }

    /** Adds a watch that begins at a revision, or with the next one if that is 0. */
    void add(ClientWatch watch, Watch begun) {
        behind.put(watch, begun);
        watch.stream.doubt(watch);
        resume(watch);
    }

    void remove(ClientWatch watch) {
        next.computeIfPresent(watch.stream, (same, own) -> own.remove(watch) && own.isEmpty() ? null : own);
        if (behind.remove(watch) == null) {
            current = current.remove(watch);
        }
        if (owed.contains(watch.stream)) {
            schedule();
        }
    }

    /** The client of a watch is ready. */
    void resume(ClientWatch watch) {
        if (behind.containsKey(watch) && watch.stream.isReady()) {
            next.computeIfAbsent(watch.stream, none -> ShrinkingMap.newSet()).add(watch);
            schedule();
        }
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            frontEnd.later(0, this::turn);
        }
    }

    private void turn() {
        if (restMillis > 0) {
            frontEnd.later(restMillis, this::turn);
            restMillis = 0;
            return;
        }
        isScheduled = false;
        spent = 0;
        longest = 0;
        budget = MAX_TOGETHER;
        long start = frontEnd.nanos();
        for (int taken = 1; !next.isEmpty() && !isDropped; taken++) {
            catchUp(takeNext());
            if (taken == WATCHES_PER_TURN || frontEnd.nanos() - start > TURN_NANOS) {
                long took = frontEnd.nanos() - start;
                restMillis = took > TOGETHER_NANOS && !next.isEmpty() ? Math.min(1_000, took / 1_000_000) : 0;
                schedule();
                break;
            }
        }
        // To send, a stream may close another.
        List.copyOf(owed).stream().filter(WatchStream::notifyProgress).forEach(owed::remove);
    }

    private ClientWatch takeNext() {
        Set<ClientWatch> own =
                requireNonNull(next.remove(next.keySet().iterator().next()));
        ClientWatch first = own.iterator().next();
        own.remove(first);
        if (!own.isEmpty()) {
            next.put(first.stream, own);
        }
        return first;
    }

    private void catchUp(ClientWatch watch) {
        Watch progress = behind.get(watch);
        if (progress == null || !watch.stream.isReady()) {
            return;
        }
        State now = state.orElseThrow();
        if (progress.isCompacted(now)) {
            behind.remove(watch);
            watch.stream.compacted(watch, now.store().compacted());
        } else if (progress.isBehind(now)) {
            Watch.Delivery delivery = progress.deliver(now, TURN);
            behind.put(watch, delivery.rest());
            OptionalLong left = watch.stream.send(watch, delivery.events());
            if (left.equals(OptionalLong.of(progress.next()))) {
                // This one revision is too large for a message. As after a compaction, the client must read the keys
                // again.
                behind.remove(watch);
                watch.stream.compacted(watch, progress.next() + 1);
            }
            left.ifPresent(revision -> continueAt(watch, revision));
            forgetMessages();
        }
        // In this turn, because another write may come before each next one.
        if (behind.containsKey(watch) && !behind.get(watch).isBehind(now)) {
            current = current.add(watch, behind.remove(watch));
        }
        resume(watch);
    }

    /** Notifies a client of its progress as soon as all of its watches are up to date. */
    void oweProgress(WatchStream stream) {
        if (stream.notifyProgress()) {
            owed.remove(stream);
        } else {
            owed.add(stream);
        }
    }

    void forget(WatchStream stream) {
        owed.remove(stream);
    }

    /** Notifies the watches that want it and have had no events lately. */
    void notifyIdle() {
        if (state.isEmpty()) {
            return;
        }
        for (ClientWatch watch : current.byId().keySet()) {
            if (watch.wantsProgress && !watch.isBusy && watch.stream.isReady()) {
                progress(List.of(watch)).ifPresent(revision -> watch.stream.notifyProgress(watch.id, revision));
            }
            watch.isBusy = false;
        }
    }

    /** The revision up to which all of these watches have been told; empty if one of them is behind. */
    OptionalLong progress(Collection<ClientWatch> watches) {
        return current.progress(watches);
    }

    io.etcd.jetcd.api.Event message(Event event) {
        return messages.computeIfAbsent(event, WatchHub::create);
    }

    /** Clearing would keep the table of the largest deletion, and walk through it at each later write. */
    private void forgetMessages() {
        if (!messages.isEmpty()) {
            messages = new IdentityHashMap<>();
        }
    }

    private static io.etcd.jetcd.api.Event create(Event event) {
        return io.etcd.jetcd.api.Event.newBuilder()
                .setType(event.now().exists() ? EventType.PUT : EventType.DELETE)
                .setKv(Messages.message(event.now()))
                .build();
    }
}
