package dev.quorate.conformance.server.etcd;

import dev.quorate.conformance.server.watches.etcd.Observation;
import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.Observation.Unanswered;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Txn;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KVGrpc.KVBlockingStub;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends one request at a time, and records what it sees. After an error it goes on with the next server. */
final class ObservingClient {
    private static final int TIMEOUT_SECONDS = 2;

    private final List<? extends Channel> servers;
    private final Consumer<Observation> history;
    private int server;

    /** @param history receives the observations */
    ObservingClient(List<? extends Channel> servers, int first, Consumer<Observation> history) {
        this.servers = servers;
        this.history = history;
        server = first;
    }

    /** Sends a request and waits. The result is empty if there was no reply. */
    Optional<Answer> send(Operation request, boolean serializable) {
        KVBlockingStub store = KVGrpc.newBlockingStub(servers.get(server % servers.size()))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        long start = System.nanoTime();
        try {
            Answer answer = request instanceof Range range
                    ? Conversion.answer(store.range(Conversion.range(range, serializable)))
                    : Conversion.answer(store.txn(Conversion.transaction((Txn) request)));
            history.accept(new Replied(start, System.nanoTime(), request, serializable, answer));
            return Optional.of(answer);
        } catch (StatusRuntimeException e) {
            history.accept(new Unanswered(start, request));
            server++;
            return Optional.empty();
        }
    }
}
