package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Receiver;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import io.etcd.jetcd.api.SnapshotRequest;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A backup goes to a client of etcd as fast as that reads. */
@Timeout(120)
class SnapshotStreamTest {
    private static final String COMPLETE = "complete";

    private final DefaultEventExecutor thread = new DefaultEventExecutor();
    private final Methods methods = new Methods();

    /** A cluster without keys that answers at once. */
    private static final class Empty extends IdleService<Submission, Answer, State> {
        @Override
        public void listen(Listener<Submission, Answer, State> listener) {
            listener.serving(State.INITIAL);
        }

        @Override
        public void submit(Submission command, Consumer<Answer> answered) {
            answered.accept(new Answer.Opened(1, 1));
        }

        @Override
        public void sync(Runnable caughtUp) {
            caughtUp.run();
        }
    }

    /** A client that does not read until it is asked for the outcome. */
    private final class Client implements StubCall {
        private final CompletableFuture<String> end = new CompletableFuture<>();
        private final Receiver<Message> receiver = methods.begin("etcdserverpb.Maintenance/Snapshot", this);
        private boolean isReady;

        void ask() {
            run(() -> attempt(() -> receiver.received(SnapshotRequest.getDefaultInstance())));
        }

        String outcome() {
            run(() -> {
                isReady = true;
                attempt(receiver::ready);
            });
            return end.join();
        }

        @Override
        public void end() {
            receiver.closed();
            end.complete(COMPLETE);
        }

        @Override
        public void fail(StatusException why) {
            receiver.closed();
            end.complete(why.getMessage());
        }

        @Override
        public boolean isReady() {
            return isReady;
        }
    }

    /** Returns when the step and the tasks that follow from it have run. */
    private void run(Runnable step) {
        thread.submit(step).syncUninterruptibly();
        for (int i = 0; i < 5; i++) {
            thread.submit(() -> {}).syncUninterruptibly();
        }
    }

    @BeforeEach
    void serve() {
        run(() -> EtcdPort.serve(methods, new Empty(), new OneServer(), FrontEndHost.of(thread), Runnable::run));
    }

    @AfterEach
    void stop() {
        thread.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void aClientThatWasNotReadyGetsTheWholeBackup() {
        Client client = new Client();
        client.ask();
        assertEquals(COMPLETE, client.outcome());
    }

    @Test
    void aCallGetsOneBackup() {
        Client client = new Client();
        client.ask();
        client.ask();
        String outcome = client.outcome();
        assertTrue(outcome.contains("expected one message"), outcome);
    }
}
