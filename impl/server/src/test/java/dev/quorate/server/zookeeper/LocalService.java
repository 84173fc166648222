package dev.quorate.server.zookeeper;

import dev.quorate.server.limits.Budget;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Session;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** A cluster of one server, in memory. */
final class LocalService implements ReplicatedService<Transaction, Outcome, State>, AutoCloseable {
    final Set<Long> signsOfLife = ConcurrentHashMap.newKeySet();

    final Semaphore touches = new Semaphore(0);
    private volatile boolean isFull;

    private final AtomicBoolean losesNext = new AtomicBoolean();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private static final long CHECK_MILLIS = 50;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
    private final Map<Long, Long> heard = new ConcurrentHashMap<>();
    private Listener<Transaction, Outcome, State> listener;
    private State state = StateMachine.initial();

    /** The transactions that were forwarded and have no answer yet, in order. */
    private final List<Submitted> open = new ArrayList<>();

    private volatile IntPredicate isForwardLost = number -> false;
    private int forwards;

    private record Submitted(Transaction transaction, Consumer<Outcome> answered) {}

    @Override
    public void listen(Listener<Transaction, Outcome, State> newListener) {
        heard.clear();
        listener = newListener;
        listener.serving(state);
        listener.turnEnded();
        Future<?> _ = thread.scheduleWithFixedDelay(this::clean, CHECK_MILLIS, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void clean() {
        List.copyOf(open).forEach(this::arrive);
        long now = System.currentTimeMillis();
        for (Map.Entry<Long, Session> session : state.sessions().byId().entrySet()) {
            if (now - heard.computeIfAbsent(session.getKey(), id -> now)
                    > session.getValue().timeout()) {
                apply(
                        new Transaction.CloseSession(
                                session.getKey(), session.getValue().connection()),
                        outcome -> {});
            }
        }
        state.temporary().stream()
                .filter(path -> state.isUnused(path, now))
                .forEach(path -> apply(new Transaction.DeleteUnused(path, now), outcome -> {}));
    }

    private void apply(Transaction transaction, Consumer<Outcome> answered) {
        Applied applied = StateMachine.apply(state, transaction);
        state = applied.state();
        listener.applied(transaction, applied.outcome(), state);
        answered.accept(applied.outcome());
        listener.turnEnded();
    }

    @Override
    public void submit(Transaction transaction, Consumer<Outcome> answered) {
        if (losesNext.getAndSet(false)) {
            interrupt();
            thread.execute(() -> lost.complete(null));
        } else {
            thread.execute(() -> forward(new Submitted(transaction, answered)));
        }
    }

    private void forward(Submitted next) {
        open.add(next);
        if (!isForwardLost.test(forwards++)) {
            arrive(next);
        }
    }

    private void arrive(Submitted next) {
        apply(next.transaction(), outcome -> {
            if (!new TreeMachine().isPremature(next.transaction(), outcome)) {
                open.remove(next);
                next.answered().accept(outcome);
            }
        });
    }

    /** Loses the transactions with these numbers, from 0, on their first way to the leader. Later ones overtake them. */
    void loseForwards(IntPredicate which) {
        isForwardLost = which;
    }

    /** Lets the leader seem to fail while the next transaction is on its way. Completes when it has. */
    CompletableFuture<Void> loseNext() {
        losesNext.set(true);
        return lost;
    }

    @Override
    public void sync(Runnable caughtUp) {
        thread.execute(() -> {
            caughtUp.run();
            listener.turnEnded();
        });
    }

    @Override
    public void touch(long session) {
        signsOfLife.add(session);
        touches.release();
        heard.put(session, System.currentTimeMillis());
    }

    /** ZooKeeper's clients do not ask. */
    @Override
    public void ask(long session) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Budget budget() {
        return Budget.of(64 << 20);
    }

    @Override
    public boolean isFull() {
        return isFull;
    }

    /** Answers nothing until this completes. */
    void stallUntil(CompletableFuture<Void> end) {
        thread.execute(end::join);
    }

    /** Lets the state seem to have reached its quota. */
    void fill() {
        isFull = true;
    }

    /** Cuts all clients off, as if this server had lost its leader, and serves them again. */
    void interrupt() {
        thread.execute(() -> {
            listener.interrupted("a test");
            listener.serving(state);
            listener.turnEnded();
        });
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
