package dev.quorate.server.etcd;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.ErrorCode;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.service.Backup;
import dev.quorate.server.service.BackupStream;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.FrontEndThread;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.service.ServerView;
import io.etcd.jetcd.api.ResponseHeader;
import io.grpc.Status.Code;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part that all clients of this server share: the state, and the requests that wait for the cluster. One thread
 * runs all of this and all connections.
 */
final class FrontEnd implements ReplicatedService.Listener<Submission, Answer, State> {
    private static final Logger LOG = LoggerFactory.getLogger(FrontEnd.class);

    /** How many requests may wait for the cluster. */
    private static final int MAX_WAITING = 50_000;

    /** How long a request waits while there is no leader. */
    private static final long TIMEOUT_SECONDS = 5;

    /** How often a write is submitted if it costs more than this server has expected. */
    private static final int MAX_ATTEMPTS = 3;

    static final int LITTLE_WORK = 1000;

    /** Once other answers have taken {@link #BUSY_NANOS}, only those with this little work are still given at once. */
    static final int TINY_WORK = 16;

    private static final int TINY_BYTES = 8 << 10;
    private static final long BUSY_NANOS = 100_000_000;

    /** While the helper works, ended calls are forgotten after this many new ones. */
    private static final int SWEEP_INTERVAL = 16;

    /** About how much of the trees of a state each later change of a key or a lease replaces, at least. */
    private static final long TREE_BYTES = 256;

    private static final long NODE_BYTES = 40;

    /** The longest time for which listeners hear only of {@linkplain Listener#passed skipped} states. */
    private static final long SKIP_NANOS = 200_000_000;

    /** If a whole state and this much more is compacted while this thread is stuck, its watches end as compacted. The events would fill the heap. */
    static final long MAX_UNSHOWN_BYTES =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** Hears what happens to the state, on the front end's thread. */
    interface Listener {
        /** The server has reached this state. It may have skipped others. */
        default void reached(State state) {}

        /** The server has skipped this state, which is the last before a compaction. Thousands may follow at once. */
        default void passed(State state) {}

        /** A client has compacted the revisions before this one, or may have done so. */
        default void compactedByClient(long revision) {}

        /** The leader has answered how many microseconds these leases last. */
        default void remaining(Map<Long, Long> leases) {}

        /** The server has lost the leader. */
        default void interrupted() {}

        /** The server has no state until it has {@linkplain #reached reached} that of a snapshot. Both may not fit into the heap. */
        default void dropped() {}

        default void secondPassed() {}
    }

    private final ReplicatedService<Submission, Answer, State> service;
    private final ServerView view;
    private final long clusterId;
    private final long memberId;
    private final FrontEndHost host;
    private final EventExecutor thread;
    private final FrontEndThread replica;
    private final Executor helper;

    private final List<Listener> listeners = new ArrayList<>();

    /** The state that this server has reached. The replica's thread writes it. Null at the start, and during a load. */
    private final AtomicReference<State> latest = new AtomicReference<>();

    /** The last state that the listeners were shown. */
    private Optional<State> shown = Optional.empty();

    private long reachedAt;

    private volatile boolean hasServed;

    private final ConflatingQueue<State> unshown;

    /** What the compactions have freed that this thread has not heard of yet. */
    private final AtomicLong unshownBytes = new AtomicLong();

    /** Only for the replica's thread. */
    private long unshownLimit;

    /** Distinguishes the requests of this server from others. Empty if the cluster cannot serve clients now. */
    private Optional<Long> connection = Optional.empty();

    private long submitted;

    /** Whether the server has served clients, and then lost contact with the leader. */
    private boolean isCutOff;

    private final Set<Waiting> waiting = new LinkedHashSet<>();

    /** The cost of the waiting and the postponed requests. A client that gives up its call does not lower it. */
    private RequestCost pending = RequestCost.NONE;

    /** The calls whose answers the helper has yet to compute. */
    private final Map<Call, Aside> asides = new LinkedHashMap<>();

    /** The connections that have had their turn at the helper in this round. New ones cannot prolong it for ever. */
    private final Set<Object> served = new HashSet<>();

    private boolean isComputing;
    private int putAside;

    /** How many keys and leases have changed since the last answer was put aside. */
    private long changesSinceAside;

    /** The time for answers that are not tiny, since the thread has last read its sockets. */
    private long answeringNanos;

    /** What waits because that time was used up. */
    private final Queue<Runnable> deferred = new ArrayDeque<>();

    /** How many bytes of old states the present one no longer shares. */
    private long outdatedBytes;

    private record Aside(Supplier<MessageLite> answer, long outdatedBefore) {}

    /** Reads that do not wait for the leader yet, because others may come at the same time. */
    private List<Runnable> reads = new ArrayList<>();

    /** Requests from a time without a leader. */
    private List<Postponed> postponed = new ArrayList<>();

    /** A request that waits for the cluster. A call may have several, so they are compared by identity. */
    private final class Waiting {
        private final Call call;
        private final RequestCost cost;

        Waiting(Call call, RequestCost cost) {
            this.call = call;
            this.cost = cost;
            pending = pending.plus(cost);
            waiting.add(this);
        }

        /** Continues the call, unless an interruption has failed it. */
        void end(Runnable answer) {
            if (waiting.remove(this)) {
                pending = pending.minus(cost);
                call.attempt(answer);
            }
        }
    }

    private record Postponed(Runnable request, Call call, RequestCost cost, long until) {}

    /** @param helper computes long answers */
    FrontEnd(
            ReplicatedService<Submission, Answer, State> service, ServerView view, FrontEndHost host, Executor helper) {
        this.service = service;
        this.view = view;
        clusterId = Messages.id(view.cluster());
        memberId = Messages.id(view.id());
        this.host = host;
        thread = host.thread();
        replica = new FrontEndThread(thread);
        unshown = new ConflatingQueue<>(replica::afterTurn, this::show);
        this.helper = helper;
    }

    void addListeners(List<? extends Listener> all) {
        listeners.addAll(all);
    }

    /** Begins to serve clients. */
    void start() {
        Future<?> _ = thread.scheduleWithFixedDelay(this::timeOut, 1, 1, TimeUnit.SECONDS);
        service.listen(this);
    }

    // Called by the cluster.

    @Override
    public void serving(State state) {
        hasServed = true;
        latest.set(state);
        unshown.keepLast();
        replica.afterTurn(() -> {
            isCutOff = false;
            listeners.forEach(
                    listener -> listener.compactedByClient(state.store().compacted()));
            show(state, false);
            open();
        });
    }

    private void open() {
        service.submit(
                new Submission(0, random().nextLong(), new Request.Open()),
                answer -> replica.afterTurn(() -> {
                    connection = Optional.of(((Answer.Opened) answer).connection());
                    submitted = 0;
                    List<Postponed> all = postponed;
                    postponed = new ArrayList<>();
                    all.forEach(one -> pending = pending.minus(one.cost()));
                    // A client that has left may have repeated its request elsewhere, seconds ago.
                    all.removeIf(one -> one.call().hasEnded());
                    all.forEach(one -> one.call().attempt(one.request()));
                }));
    }

    @Override
    public void applied(Submission submission, Answer answer, State state) {
        State before = latest.getAndSet(state);
        if (submission.request() instanceof Request.Compact compact) {
            long freed = before.summary().bytes() - state.summary().bytes();
            if (unshownBytes.get() == 0) {
                unshownLimit = before.summary().bytes() + MAX_UNSHOWN_BYTES;
            }
            boolean hasRoom = unshownBytes.addAndGet(freed) <= unshownLimit;
            if (hasRoom && state.store().compacted() > before.store().compacted()) {
                // Watches that are not behind must see the events that are gone now, in the state before.
                unshown.keepLast();
            }
            replica.afterTurn(() -> {
                unshownBytes.addAndGet(-freed);
                outdated(freed);
            });
            if (submission.connection() != 0
                    && compact.revision() <= state.store().compacted()) {
                replica.afterTurn(() -> listeners.forEach(listener -> listener.compactedByClient(compact.revision())));
            }
        }
        unshown.add(state);
    }

    @Override
    public void turnEnded() {
        replica.turnEnded();
    }

    /** Compactions may never end, so not every state that is past already is skipped. */
    private void show(State state, boolean isPast) {
        if (!asides.isEmpty() && shown.isPresent()) {
            outdated(replacedBytes(shown.get(), state));
        }
        shown = Optional.of(state);
        if (isPast && Math.abs(host.nanos() - reachedAt) < SKIP_NANOS) {
            listeners.forEach(listener -> listener.passed(state));
        } else {
            listeners.forEach(listener -> listener.reached(state));
            reachedAt = host.nanos();
        }
    }

    /** Each change copies a path in a tree, or three with a lease. The more changes there are, the more levels they share. */
    private long replacedBytes(State before, State after) {
        long granted = after.leases().stamp() - before.leases().stamp();
        long revoked =
                granted + before.leases().byId().size() - after.leases().byId().size();
        List<Event> events = after.store().eventsSince(before.revision() + 1);
        long changes = events.size() + Math.abs(granted + revoked);
        long leased = events.stream()
                .filter(event -> event.before().lease() != 0 || event.now().lease() != 0)
                .count();
        changesSinceAside += changes;
        long size = (long) after.store().keys().size() + after.leases().byId().size();
        int levels = Long.SIZE - Long.numberOfLeadingZeros(size / Math.max(1, changesSinceAside));
        return Math.max(TREE_BYTES * changes, NODE_BYTES * levels * (changes + 2 * leased));
    }

    @Override
    public void remaining(Map<Long, Long> leases) {
        replica.afterTurn(() -> listeners.forEach(listener -> listener.remaining(leases)));
    }

    @Override
    public void interrupted(String why) {
        replica.afterTurn(() -> {
            LOG.info("{} requests failed: {}", waiting.size(), why);
            isCutOff = true;
            connection = Optional.empty();
            List<Waiting> all = List.copyOf(waiting);
            waiting.clear();
            all.forEach(one -> pending = pending.minus(one.cost));
            reads.clear();
            all.forEach(one -> one.call.fail(Errors.unknownOutcome()));
            listeners.forEach(Listener::interrupted);
        });
    }

    @Override
    public void loading() {
        State old = latest.get();
        if (old != null) {
            unshown.keepLast();
            // After the answers that still need it.
            replica.afterTurn(() -> {
                latest.compareAndSet(old, null);
                shown = Optional.empty();
                List.copyOf(asides.keySet()).forEach(call -> call.fail(Errors.unknownOutcome()));
                asides.clear();
                listeners.forEach(Listener::dropped);
            });
        }
    }

    @Override
    public void reachedMeanwhile(State state) {
        // After a restart, the log leads through states that clients have long left behind.
        if (hasServed) {
            latest.set(state);
            unshown.add(state);
        }
    }

    // Called by the services, on the thread.

    /** The state that this server has reached. It may lag behind the cluster. Fails the call if there is none yet. */
    State state() {
        return Optional.ofNullable(latest.get()).orElseThrow(Errors::noLeader);
    }

    /** The header of an answer, with the revision of this state; 0 if there is none yet. */
    ResponseHeader header() {
        return header(Optional.ofNullable(latest.get()).map(State::revision).orElse(0L));
    }

    ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(memberId)
                .setRevision(revision)
                .setRaftTerm(view.status().term())
                .build();
    }

    boolean hasServed() {
        return hasServed;
    }

    boolean hasState() {
        return latest.get() != null;
    }

    /** Whether the server serves from its state. One that it passes after an interruption may show a lock that has long moved on. */
    boolean hasRecentState() {
        return hasState() && !isCutOff;
    }

    /** A protocol may remember a leader that it cannot reach, so the contact counts, too. */
    boolean hasLeader() {
        return !isCutOff && view.status().leader().isPresent();
    }

    ServerView view() {
        return view;
    }

    /** The member with this number in etcd's messages. Fails the call if there is none. */
    ServerView.Member member(long id) {
        return view.members().stream()
                .filter(member -> Messages.id(member.name()) == id)
                .findFirst()
                .orElseThrow(() -> Errors.of(Code.NOT_FOUND, "member not found"));
    }

    /**
     * Submits a request. The call fails if the request does.
     *
     * @param answered receives the answer as soon as this server has applied the request, because an answer that waited
     *     would keep old values in memory. It must leave long work to {@link #answer}, or to its connection's turn
     */
    void submit(Request request, Call call, Consumer<Answer> answered) {
        RequestChecks.checkWrite(request);
        submit(request, call, answered, 1);
    }

    private void submit(Request request, Call call, Consumer<Answer> answered, int attempt) {
        whenServing(call, RequestCost.inMemory(request), () -> {
            RequestChecks.checkSpace(request, isFull(), state().leases().byId().size());
            RequestChecks.checkDeletions(request, state());
            RequestCost cost = RequestCost.inLog(request, state().store(), attempt - 1);
            if (RequestChecks.needsSpace(request)
                    && !service.hasRoom(pending.plus(cost).bytes())) {
                throw Errors.tooManyRequests();
            }
            Waiting one = new Waiting(call, cost);
            submitted++;
            Submission submission = new Submission(connection.orElseThrow(), submitted, cost.bound(request));
            Consumer<Answer> applied = answer -> {
                boolean isTooExpensive =
                        answer instanceof Answer.Failed failed && failed.error() == ErrorCode.TOO_EXPENSIVE;
                if (isTooExpensive && attempt < MAX_ATTEMPTS && !call.hasEnded()) {
                    // This server has now seen the writes that it had missed.
                    submit(request, call, answered, attempt + 1);
                } else {
                    answered.accept(checked(answer));
                }
            };
            replica.request(() -> service.submit(
                    submission, answer -> replica.afterTurn(() -> one.end(() -> applied.accept(answer)))));
        });
    }

    private Answer checked(Answer answer) {
        if (answer instanceof Answer.Failed failed
                && failed.error() == ErrorCode.CONNECTION_CLOSED
                && connection.isPresent()) {
            connection = Optional.empty();
            open();
        }
        return Errors.checked(answer);
    }

    /** Reads a state that includes everything that any client knew to be done when this method was called. */
    void read(Call call, Consumer<State> read) {
        read(call, RequestCost.NONE, read);
    }

    /** The same for a request that may be large. */
    void read(Call call, RequestCost cost, Consumer<State> read) {
        // A read that waits for its turn must not keep an old state in memory.
        whenCaughtUp(call, cost, () -> call.attemptInTurn(() -> read.accept(shown.orElseThrow(Errors::noLeader))));
    }

    private void whenCaughtUp(Call call, RequestCost cost, Runnable then) {
        whenServing(call, cost, () -> {
            Waiting one = new Waiting(call, cost);
            reads.add(() -> one.end(then));
            if (reads.size() == 1) {
                thread.execute(this::sync);
            }
        });
    }

    /** All reads that came in at the same time wait together. */
    private void sync() {
        List<Runnable> together = reads;
        reads = new ArrayList<>();
        service.sync(() -> replica.afterTurn(() -> together.forEach(Runnable::run)));
    }

    /** Whether another request would be one too many. */
    boolean hasTooManyRequests() {
        return waiting.size() + postponed.size() >= MAX_WAITING;
    }

    private void whenServing(Call call, RequestCost cost, Runnable request) {
        if (hasTooManyRequests()) {
            throw Errors.tooManyRequests();
        } else if (connection.isPresent()) {
            request.run();
        } else {
            long until = host.nanos() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
            pending = pending.plus(cost);
            postponed.add(new Postponed(request, call, cost, until));
        }
    }

    private void timeOut() {
        listeners.forEach(Listener::secondPassed);
        while (!postponed.isEmpty() && postponed.get(0).until() - host.nanos() < 0) {
            Postponed oldest = postponed.remove(0);
            pending = pending.minus(oldest.cost());
            oldest.call().fail(Errors.noLeader());
        }
    }

    /**
     * Tells the cluster something about a lease, and reads. An interruption between the two fails the call. The read does not
     * wait for its connection's turn, because a client counts a lease's time from the answer.
     */
    void readAfter(Consumer<ReplicatedService<?, ?, ?>> tell, Call call, Consumer<State> read) {
        whenServing(call, RequestCost.NONE, () -> {
            tell.accept(service);
            whenCaughtUp(call, RequestCost.NONE, () -> read.accept(shown.orElseThrow(Errors::noLeader)));
        });
    }

    /** Continues a call when something slow is done. */
    void await(CompletableFuture<?> slow, Call call, Runnable then) {
        var _ = slow.whenComplete((done, why) -> thread.execute(() -> call.attempt(() -> {
            if (why != null && why.getCause() instanceof StatusException known) {
                throw known;
            } else if (why != null) {
                Throwable cause = requireNonNull(why.getCause());
                // A refusal says that nothing has happened. After a timeout, a change may still take effect.
                boolean isRefusal =
                        cause instanceof IllegalArgumentException || cause instanceof UnsupportedOperationException;
                throw Errors.of(
                        isRefusal ? Code.FAILED_PRECONDITION : Code.UNKNOWN, String.valueOf(cause.getMessage()));
            }
            then.run();
        })));
    }

    /** Answers a call with what looks at this many keys, events or leases. It may be computed twice, on any thread. */
    void answer(Call call, long work, Supplier<MessageLite> answer) {
        if (call.hasEnded()) {
            return;
        } else if (work > LITTLE_WORK) {
            aside(call, answer);
            return;
        }
        // The work is only an estimate, so the answer itself must be short, too.
        Optional<MessageLite> known = work <= TINY_WORK ? Optional.of(answer.get()) : Optional.empty();
        if (known.isPresent() && known.get().getSerializedSize() <= TINY_BYTES) {
            call.reply(known.get());
        } else if (!isBusy()) {
            whenFree(() -> call.reply(known.orElseGet(answer)));
        } else {
            // Whichever of the two threads comes to it first gives the answer.
            aside(call, answer);
            whenFree(() -> Optional.ofNullable(asides.remove(call))
                    .filter(waited -> !call.hasEnded())
                    .ifPresent(waited ->
                            call.attempt(() -> call.reply(waited.answer().get()))));
        }
    }

    /** Whether {@link #whenFree} would have to wait. */
    boolean isBusy() {
        return answeringNanos > BUSY_NANOS;
    }

    /** Sends something that may be long: at once, unless such tasks have kept the thread from its sockets for a while. */
    void whenFree(Runnable sending) {
        if (isBusy()) {
            deferred.add(sending);
            return;
        } else if (answeringNanos++ == 0) {
            later(0, this::sendDeferred);
        }
        long start = nanos();
        try {
            sending.run();
        } finally {
            answeringNanos += nanos() - start;
        }
    }

    private void sendDeferred() {
        answeringNanos = 0;
        while (!deferred.isEmpty() && !isBusy()) {
            whenFree(deferred.remove());
        }
    }

    /** Answers a call with what takes long to compute. The other clients do not wait for it. */
    void aside(Call call, Supplier<MessageLite> answer) {
        if (++putAside % SWEEP_INTERVAL == 0) {
            // Nothing counts the memory of their requests.
            asides.keySet().removeIf(Call::hasEnded);
        }
        asides.put(call, new Aside(answer, outdatedBytes));
        changesSinceAside = 0;
        computeNext();
    }

    /** Suppose that ended calls were computed, too. Clients that time out and try again would let the queue grow for ever. */
    private void computeNext() {
        if (isComputing) {
            return;
        }
        asides.keySet().removeIf(Call::hasEnded);
        if (served.size() > asides.size()
                || asides.keySet().stream().map(Call::connection).allMatch(served::contains)) {
            served.clear();
        }
        asides.keySet().stream()
                .filter(call -> !served.contains(call.connection()))
                .findFirst()
                .ifPresent(this::compute);
    }

    private void compute(Call call) {
        isComputing = true;
        served.add(call.connection());
        Supplier<MessageLite> slow = requireNonNull(asides.remove(call)).answer();
        CompletableFuture<Runnable> computing =
                CompletableFuture.supplyAsync(() -> call.prepareReply(slow.get()), helper);
        await(computing, call, () -> computing.join().run());
        // Sending takes long, too, so the thread reads its sockets between two answers.
        var _ = computing.whenComplete((answer, failure) -> later(0, () -> {
            isComputing = false;
            computeNext();
        }));
    }

    /** An answer that waits keeps its state in memory, with all that was compacted or replaced since. */
    private void outdated(long bytes) {
        List<Call> oldest = asides.keySet().stream()
                .takeWhile(call ->
                        outdatedBytes - requireNonNull(asides.get(call)).outdatedBefore() > call.maxAnswerBytes())
                .toList();
        oldest.forEach(asides::remove);
        oldest.forEach(call -> call.fail(Errors.of(Code.UNAVAILABLE, "request timed out")));
        // Only now, or one large compaction would fail even the answers that have just begun to wait.
        outdatedBytes += bytes;
    }

    /** Does something after a delay. Even without one, the thread first reads its sockets. */
    void later(long millis, Runnable task) {
        var _ = thread.schedule(task, millis, TimeUnit.MILLISECONDS);
    }

    long nanos() {
        return host.nanos();
    }

    RandomGenerator random() {
        return host.random();
    }

    BackupStream backUp(State present) {
        return BackupStream.of(new Backup<>(view.cluster(), new EtcdMachine(), present), service.roomForPresentState());
    }

    void touch(long lease) {
        service.touch(lease);
    }

    boolean isFull() {
        return service.isFull();
    }
}
