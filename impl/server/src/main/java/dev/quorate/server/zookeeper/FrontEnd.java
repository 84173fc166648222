package dev.quorate.server.zookeeper;

import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.FrontEndThread;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import dev.quorate.zookeeper.Watches;
import dev.quorate.zookeeper.Watches.Event;
import dev.quorate.zookeeper.Watches.Fired;
import dev.quorate.zookeeper.Watches.Resumed;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.pcollections.PSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part that all clients of this server share: the state, and their watches. One thread runs all of this and all
 * connections. So an event is always sent before a reply that shows its change.
 */
final class FrontEnd implements ReplicatedService.Listener<Transaction, Outcome, State> {
    private static final Logger LOG = LoggerFactory.getLogger(FrontEnd.class);

    /** The most states that may wait for this thread. If it falls further behind, the clients with watches are disconnected. */
    private static final long MAX_BEHIND = 50_000;

    /** The usual memory of such a state. A larger one counts several times, so that all take about an eighth of the heap. */
    private static final long STATE_BYTES = Runtime.getRuntime().maxMemory() / 8 / MAX_BEHIND;

    /** The memory of the copy of a znode. A write copies all znodes on its path. */
    private static final int LEVEL_BYTES = 256;

    /** The memory of an identity, besides its characters. */
    private static final long IDENTITY_BYTES = 112;

    private static final long LOOK_NANOS = 500_000_000;

    /** After a minute, this thread is stuck. It must not keep locks for ever. */
    private static final int MAX_MISSED_LOOKS = 120;

    private final ReplicatedService<Transaction, Outcome, State> service;
    private final FrontEndHost host;
    private final FrontEndThread thread;
    private final EventBudget budget;

    /** The replica's thread reads it, too. */
    private final Map<Long, SessionClient> clients = new ConcurrentHashMap<>();

    /** The clients that have asked for a session, even if they have left. After an interruption, that answer never comes. */
    private final Set<SessionClient> connecting = new LinkedHashSet<>();

    private Optional<State> state = Optional.empty();
    private boolean admitting;
    private final AtomicLong behind = new AtomicLong();

    /** What the open writes may add to the state, even if their clients have left. After an interruption, a new count begins. */
    private AtomicLong growth = new AtomicLong();

    /** The latest skipped state, until the port's thread takes it. Only the replica's thread uses the field. */
    private AtomicReference<State> skippedTo = new AtomicReference<>();

    /** The last contact with the leader, in nanoseconds. The replica's thread writes it. */
    private volatile long contact = Long.MAX_VALUE;

    /** Only for the replica's thread. */
    private long turnBegan;

    /** By how much the host's clock is at most ahead of the replica's, in nanoseconds. */
    private long clockOffset = Long.MAX_VALUE;

    private long lookedAt;
    private long freeAt;

    /** At how many looks of the replica's thread in a row this thread was busy. */
    private final AtomicInteger missedLooks = new AtomicInteger();

    private Watches<SessionClient> watches = Watches.none();

    FrontEnd(ReplicatedService<Transaction, Outcome, State> service, FrontEndHost host) {
        this.service = service;
        this.host = host;
        thread = new FrontEndThread(host.thread());
        budget = new EventBudget(host::nanos, this::afterSockets);
    }

    /** Unlike an ordinary task, this one runs only after the thread has read its sockets. */
    private void afterSockets(Runnable task) {
        var _ = host.thread().schedule(task, 0, TimeUnit.NANOSECONDS);
    }

    void listen() {
        service.listen(this);
    }

    FrontEndHost host() {
        return host;
    }

    @Override
    public void serving(State applied) {
        skippedTo = new AtomicReference<>();
        thread.afterTurn(() -> state = Optional.of(applied));
    }

    @Override
    public void applied(Transaction transaction, Outcome outcome, State applied) {
        if (skips(applied)) {
            return;
        }
        long weight = 1 + (transaction instanceof Transaction.Write write ? bytes(write) / STATE_BYTES : 0);
        behind.addAndGet(weight);
        thread.afterTurn(() -> {
            behind.addAndGet(-weight);
            show(transaction, outcome, applied);
        });
    }

    /** While this thread is stuck, the waiting states would fill the heap. It then gets only the last, and all clients reconnect. */
    private boolean skips(State applied) {
        if (skippedTo.getAndUpdate(last -> last == null ? null : applied) != null) {
            return true;
        } else if (behind.get() <= 2 * MAX_BEHIND || missedLooks.get() <= 1) {
            return false;
        }
        AtomicReference<State> last = new AtomicReference<>(applied);
        skippedTo = last;
        thread.afterTurn(() -> {
            disconnectAll("the port was stuck while much was written");
            state = Optional.of(last.getAndSet(null));
        });
        return true;
    }

    private static long bytes(Transaction.Write write) {
        return bytes(write.operation())
                + write.identities().stream()
                        .mapToLong(one -> IDENTITY_BYTES + one.id().length())
                        .sum();
    }

    private static long bytes(Operation operation) {
        return switch (operation) {
            case Operation.Multi multi ->
                multi.operations().stream().mapToLong(FrontEnd::bytes).sum();
            case Operation.Create create ->
                pathBytes(create.path())
                        + aclBytes(create.acl())
                        + create.data().orElse("").length();
            case Operation.SetData set ->
                pathBytes(set.path()) + set.data().orElse("").length();
            case Operation.SetAcl set -> pathBytes(set.path()) + aclBytes(set.acl());
            case Operation.Delete delete -> pathBytes(delete.path());
            case Operation.Check check -> pathBytes(check.path());
        };
    }

    private static long pathBytes(String path) {
        return path.length()
                + LEVEL_BYTES
                        * path.chars().filter(character -> character == '/').count();
    }

    private static long aclBytes(List<Acl> list) {
        return list.stream().mapToLong(entry -> entry.identity().id().length()).sum();
    }

    @Override
    public void interrupted(String why) {
        skippedTo = new AtomicReference<>();
        thread.afterTurn(() -> disconnectAll(why));
    }

    private void disconnectAll(String why) {
        LOG.info("closed the connections of {} clients: {}", clients.size() + connecting.size(), why);
        state = Optional.empty();
        List.copyOf(clients.values()).forEach(SessionClient::disconnect);
        List.copyOf(connecting).forEach(SessionClient::disconnect);
        connecting.clear();
        growth = new AtomicLong();
    }

    @Override
    public void turnEnded() {
        thread.turnEnded();
    }

    @Override
    public void turnBegan(long micros) {
        // After a pause within this turn, the contact must not seem younger than it is.
        clockOffset = Math.min(clockOffset, host.nanos() - micros * 1000);
        turnBegan = micros * 1000 + clockOffset;
        if (Math.abs(turnBegan - lookedAt) >= LOOK_NANOS) {
            lookedAt = turnBegan;
            vouchWhileBusy();
        }
    }

    /** A herd of clients can keep this thread from its sockets for seconds. The sessions whose pings wait there must not end. */
    private void vouchWhileBusy() {
        int missed = missedLooks.getAndIncrement();
        if (missed == 0) {
            freeAt = turnBegan;
            thread.afterTurn(() -> missedLooks.set(0));
        } else if (missed < MAX_MISSED_LOOKS) {
            clients.forEach((session, client) -> {
                if (client.wasAliveAt(freeAt)) {
                    service.touch(session);
                }
            });
        }
    }

    @Override
    public void contact(long microsAgo) {
        contact = turnBegan - microsAgo * 1000;
    }

    long lastContact() {
        return contact;
    }

    private void show(Transaction transaction, Outcome outcome, State applied) {
        state = Optional.of(applied);
        if (behind.get() > MAX_BEHIND) {
            disconnectWatchers();
        }
        budget.resume();
        for (Change change : outcome.changes()) {
            Fired<SessionClient> fired = watches.fire(change);
            Watches<SessionClient> before = watches;
            watches = fired.watches();
            for (Event<SessionClient> event : fired.events()) {
                count(event.connection(), change.path(), before);
                event.connection().notify(event.change(), applied.zxid());
            }
            // Even the watches that do not fire take time.
            if (!budget.allowsMore()) {
                disconnectWatchers();
            }
        }
        if (outcome.answer() instanceof Answer.Connected connected) {
            // The session has a new connection, here or at another server.
            leave(connected.session());
        } else if (outcome.answer() instanceof Answer.Closed && transaction instanceof Transaction.CloseSession close) {
            leave(close.session());
        }
    }

    private void disconnectWatchers() {
        if (!watches.byConnection().isEmpty()) {
            LOG.warn("closed the connections with watches, because changes come faster than their events can be sent");
            watches.byConnection().keySet().forEach(SessionClient::disconnect);
            watches = Watches.none();
        }
    }

    private void leave(long session) {
        Optional.ofNullable(clients.get(session)).ifPresent(SessionClient::sessionLeft);
    }

    /** The thread has come to read its sockets. */
    void packetArrived() {
        budget.renew();
    }

    /** Lets clients connect from now on. */
    void admitClients() {
        admitting = true;
    }

    boolean isAdmitting() {
        return admitting && state.isPresent();
    }

    /** The state that clients see. Empty if this server cannot serve them now. */
    Optional<State> state() {
        return state;
    }

    /** Submits a transaction. The answer comes after the events that belong to it. */
    void submit(Transaction transaction, Consumer<Answer> answered) {
        thread.request(() ->
                service.submit(transaction, outcome -> thread.afterTurn(() -> answered.accept(outcome.answer()))));
    }

    /** The same for a write that may add this many bytes to the state. */
    void submit(Transaction transaction, long bytes, Consumer<Answer> answered) {
        AtomicLong counted = growth;
        counted.addAndGet(bytes);
        submit(transaction, answer -> {
            counted.addAndGet(-bytes);
            answered.accept(answer);
        });
    }

    /** Waits until this server has applied everything that any client knows to be applied. */
    void sync(Runnable caughtUp) {
        service.sync(() -> thread.afterTurn(caughtUp));
    }

    /** A password for a session. */
    String newPassword() {
        byte[] password = new byte[SessionClient.PASSWORD_BYTES];
        host.random().nextBytes(password);
        return Records.text(password);
    }

    boolean isFull() {
        return service.isFull();
    }

    /** Whether another write may add this many bytes. */
    boolean hasRoom(long bytes) {
        return bytes == 0 || service.hasRoom(growth.get() + bytes);
    }

    void touch(long session) {
        service.touch(session);
    }

    void addConnecting(SessionClient client) throws IOException {
        if (connecting.size() >= ClientPort.MAX_CONNECTIONS) {
            throw new IOException(connecting.size() + " requests for sessions wait already");
        }
        connecting.add(client);
    }

    void removeConnecting(SessionClient client) {
        connecting.remove(client);
    }

    void add(long session, SessionClient client) {
        clients.put(session, client);
    }

    /** Forgets a client whose connection has ended. */
    void remove(long session, SessionClient client) {
        clients.remove(session, client);
        watches = watches.close(client);
    }

    void watch(SessionClient client, String path, Watches.Type type) {
        Watches<SessionClient> before = watches;
        watches = watches.add(client, path, type);
        count(client, path, before);
    }

    private void count(SessionClient client, String path, Watches<SessionClient> before) {
        boolean isWatched = watches.paths(client).contains(path);
        if (isWatched != before.paths(client).contains(path)) {
            client.countWatch(path, isWatched);
        }
    }

    /** Whether a client has a watch of one of these types. Removes them if it asks for that. */
    boolean find(SessionClient client, String path, List<Watches.Type> types, boolean remove) {
        List<Watches.Type> existing = types.stream()
                .filter(type -> watches.contains(client, path, type))
                .toList();
        if (remove) {
            Watches<SessionClient> before = watches;
            existing.forEach(type -> watches = watches.remove(client, path, type));
            count(client, path, before);
        }
        return !existing.isEmpty();
    }

    /** Takes over the one-time watches of a client that has come from another connection. Returns what it has missed. */
    List<Change> resume(
            SessionClient client, long seen, List<String> data, List<String> absent, List<String> children) {
        Resumed<SessionClient> resumed = watches.resume(client, state.orElseThrow(), seen, data, absent, children);
        Watches<SessionClient> before = watches;
        watches = resumed.watches();
        Stream.of(data, absent, children).flatMap(List::stream).distinct().forEach(path -> count(client, path, before));
        return resumed.missed();
    }

    int watchCount() {
        return watches.byPath().values().stream().mapToInt(PSet::size).sum();
    }

    /** The numbers of connections, paths and watches. */
    String watchSummary() {
        return watches.byConnection().size() + " connections watching "
                + watches.byPath().size() + " paths\nTotal watches:" + watchCount() + "\n";
    }
}
