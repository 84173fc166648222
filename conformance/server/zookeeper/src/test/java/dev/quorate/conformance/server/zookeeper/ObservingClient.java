package dev.quorate.conformance.server.zookeeper;

import dev.quorate.conformance.server.watches.zookeeper.Observation;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Connected;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Unanswered;
import dev.quorate.conformance.server.watches.zookeeper.Request;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.Stat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeperWithHeaders;

/**
 * A session of ZooKeeper's own client, which records everything that it sees. It has one request at a time. One thread of
 * the client delivers events and replies in the order in which they have arrived.
 */
final class ObservingClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 40_000;

    private final Consumer<Observation> history;
    private final CompletableFuture<ZooKeeperWithHeaders> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> connected = new CompletableFuture<>();
    private final ZooKeeperWithHeaders zookeeper;

    /** @param history receives the observations, from several threads */
    ObservingClient(String servers, Consumer<Observation> history) throws IOException {
        this.history = history;
        zookeeper = new ZooKeeperWithHeaders(servers, TIMEOUT_MILLIS, this::received);
        opened.complete(zookeeper);
        connected.join();
    }

    private void received(WatchedEvent event) {
        long session = opened.join().getSessionId();
        if (event.getType() != EventType.None) {
            Change.Kind kind = Arrays.stream(Change.Kind.values())
                    .filter(one -> one.number() == event.getType().getIntValue())
                    .findFirst()
                    .orElseThrow();
            history.accept(new Notified(session, event.getZxid(), kind, event.getPath()));
        } else if (event.getState() == KeeperState.SyncConnected) {
            history.accept(new Connected(session));
            connected.complete(null);
        }
    }

    /** The server as HOST:PORT, while the client has a connection. */
    Optional<String> server() {
        return zookeeper.server().map(server -> "127.0.0.1:" + server.getPort());
    }

    /** Sends a request and waits. The result is empty if the connection was lost. */
    Optional<Answer> send(Request request) {
        Reply reply = new Reply(request);
        switch (request) {
            case Request.GetData get ->
                zookeeper.getData(
                        get.path(),
                        get.watch(),
                        (code, path, context, data, stat) -> reply.arrived(
                                code,
                                () -> new Answer.Data(
                                        Optional.ofNullable(data).map(ObservingClient::text), numbers(stat))),
                        null);
            case Request.Exists exists ->
                zookeeper.exists(
                        exists.path(),
                        exists.watch(),
                        (code, path, context, stat) -> reply.arrived(code, () -> new Answer.Exists(numbers(stat))),
                        null);
            case Request.GetChildren get ->
                zookeeper.getChildren(
                        get.path(),
                        get.watch(),
                        (code, path, context, names, stat) -> reply.arrived(
                                code,
                                () -> new Answer.Children(
                                        names.stream().sorted().toList(), numbers(stat))),
                        null);
            case Request.WatchTree watch ->
                zookeeper.addWatch(
                        watch.path(),
                        AddWatchMode.PERSISTENT_RECURSIVE,
                        (code, path, context) -> reply.arrived(code, Answer.Checked::new),
                        null);
            case Request.Sync _ ->
                zookeeper.sync("/", (code, path, context) -> reply.arrived(code, Answer.Checked::new), null);
            default -> write(((Request.Write) request).operation(), reply);
        }
        return reply.answer.join();
    }

    private void write(Operation operation, Reply reply) {
        if (operation instanceof Create create) {
            zookeeper.create(
                    create.path(),
                    bytes(create.data()),
                    Ids.OPEN_ACL_UNSAFE,
                    mode(create),
                    (code, path, context, name, stat) ->
                            reply.arrived(code, () -> new Answer.Created(name, numbers(stat))),
                    null);
        } else if (operation instanceof SetData set) {
            zookeeper.setData(
                    set.path(),
                    bytes(set.data()),
                    set.version(),
                    (code, path, context, stat) -> reply.arrived(code, () -> new Answer.Changed(numbers(stat))),
                    null);
        } else {
            zookeeper.multi(
                    ((Multi) operation)
                            .operations().stream().map(ObservingClient::part).toList(),
                    (code, path, context, results) -> reply.arrived(
                            results == null ? code : 0,
                            () -> new Answer.Answers(results.stream()
                                    .map(ObservingClient::answer)
                                    .toList())),
                    null);
        }
    }

    private static Op part(Operation operation) {
        if (operation instanceof Create create) {
            return Op.create(create.path(), bytes(create.data()), Ids.OPEN_ACL_UNSAFE, mode(create));
        } else if (operation instanceof SetData set) {
            return Op.setData(set.path(), bytes(set.data()), set.version());
        }
        Delete delete = (Delete) operation;
        return Op.delete(delete.path(), delete.version());
    }

    private static Answer answer(OpResult result) {
        return switch (result) {
            case OpResult.CreateResult created ->
                new Answer.Created(created.getPath(), numbers(new org.apache.zookeeper.data.Stat()));
            case OpResult.SetDataResult set -> new Answer.Changed(numbers(set.getStat()));
            case OpResult.ErrorResult error ->
                new Answer.Failed(ErrorCode.of(error.getErr()).orElseThrow());
            default -> new Answer.Deleted();
        };
    }

    private static CreateMode mode(Create create) {
        try {
            return CreateMode.fromFlag(create.mode().number());
        } catch (KeeperException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static byte[] bytes(Optional<String> data) {
        return data.orElseThrow().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String text(byte[] data) {
        return new String(data, StandardCharsets.ISO_8859_1);
    }

    private static Stat numbers(org.apache.zookeeper.data.Stat stat) {
        return new Stat(
                stat.getCzxid(),
                stat.getMzxid(),
                stat.getCtime(),
                stat.getMtime(),
                stat.getVersion(),
                stat.getCversion(),
                stat.getAversion(),
                stat.getEphemeralOwner(),
                stat.getDataLength(),
                stat.getNumChildren(),
                stat.getPzxid());
    }

    /** The reply to a request. */
    private final class Reply {
        private final Request request;
        private final long start = System.nanoTime();
        private final CompletableFuture<Optional<Answer>> answer = new CompletableFuture<>();

        Reply(Request request) {
            this.request = request;
        }

        void arrived(int code, Supplier<Answer> success) {
            try {
                if (code == Code.CONNECTIONLOSS.intValue()) {
                    history.accept(new Unanswered(zookeeper.getSessionId(), start, request));
                    answer.complete(Optional.empty());
                } else {
                    record(
                            code == 0
                                    ? success.get()
                                    : new Answer.Failed(ErrorCode.of(code).orElseThrow()));
                }
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        }

        void record(Answer seen) {
            history.accept(new Replied(
                    zookeeper.getSessionId(),
                    start,
                    System.nanoTime(),
                    request,
                    zookeeper.lastHeader().getZxid(),
                    seen));
            answer.complete(Optional.of(seen));
        }
    }

    /** Ends the session. */
    @Override
    public void close() {
        Reply reply = new Reply(new Request.Close());
        try {
            // Waits for the last events.
            zookeeper.close(TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        reply.arrived(zookeeper.lastHeader().getErr(), Answer.Closed::new);
    }
}
