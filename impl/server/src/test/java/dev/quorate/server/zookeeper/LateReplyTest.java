package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.Transaction;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write takes half of a session's timeout, and fires its client's watch. Like the one in C, the client sends no pings meanwhile. */
class LateReplyTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final EmbeddedChannel channel = newChannel();
    private final Queue<Runnable> commits = new ArrayDeque<>();
    private final ClientPort port = new ClientPort(
            ClientPort.Config.of(ADDRESS, Optional.empty(), Optional.empty()),
            new SlowService(),
            new OneServer(),
            FrontEndHost.of(channel.eventLoop()));

    @BeforeEach
    void write() {
        channel.freezeTime();
        port.frontEnd.listen();
        port.frontEnd.admitClients();
        port.accept(channel, Optional.empty());
        passWithContact(1);
        send(new ConnectRequest(0, 0, 30_000, 0, new byte[16], false));
        commits.remove().run();
        send(new RequestHeader(1, OpCode.EXISTS.number), new ExistsRequest("/", true));
        send(new RequestHeader(2, OpCode.SET_DATA.number), new SetDataRequest("/", new byte[0], -1));
        passWithContact(15);
        channel.releaseOutbound();
        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        commits.remove().run();
        channel.runPendingTasks();
    }

    @Test
    void theEventAndTheReplyWaitForNoPing() {
        passWithContact(1);
        assertEquals(2, channel.outboundMessages().size());
    }

    @Test
    void theyWaitUntilTheLeaderHasHeardOfTheClient() {
        assertEquals(0, channel.outboundMessages().size());
    }

    @Test
    void aPauseWithinATurnConfirmsNothing() {
        long began = port.frontEnd.host().nanos() / 1000;
        channel.advanceTimeBy(1, TimeUnit.SECONDS);
        port.frontEnd.turnBegan(began);
        port.frontEnd.turnBegan(began);
        port.frontEnd.contact(1000);
        channel.runPendingTasks();
        channel.runPendingTasks();
        assertEquals(0, channel.outboundMessages().size());
    }

    @Test
    void clientsThatLeaveAtOnceCannotPileUpRequestsForSessions() {
        for (int count = 0; count <= ClientPort.MAX_CONNECTIONS; count++) {
            connectAndLeave();
        }
        assertEquals(ClientPort.MAX_CONNECTIONS, commits.size());

        commits.clear();
        port.frontEnd.interrupted("no leader");
        port.frontEnd.listen();
        channel.runPendingTasks();
        connectAndLeave();
        assertEquals(1, commits.size());
    }

    private void connectAndLeave() {
        EmbeddedChannel other = newChannel();
        port.accept(other, Optional.empty());
        other.writeInbound(
                Packets.write(other.alloc(), List.of(new ConnectRequest(0, 0, 30_000, 0, new byte[16], false))));
        other.finishAndReleaseAll();
        channel.runPendingTasks();
    }

    private static EmbeddedChannel newChannel() {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return ADDRESS;
            }
        };
    }

    private void send(Record... records) {
        channel.writeInbound(Packets.write(channel.alloc(), List.of(records)));
    }

    private void passWithContact(int seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        port.frontEnd.turnBegan(port.frontEnd.host().nanos() / 1000);
        port.frontEnd.contact(0);
        channel.runPendingTasks();
        // The flush is a task of its own.
        channel.runPendingTasks();
    }

    private final class SlowService implements ReplicatedService<Transaction, Outcome, State> {
        private State state = StateMachine.initial();

        @Override
        public void listen(Listener<Transaction, Outcome, State> listener) {
            listener.serving(state);
        }

        @Override
        public void submit(Transaction transaction, Consumer<Outcome> answered) {
            commits.add(() -> {
                StateMachine.Applied next = StateMachine.apply(state, transaction);
                state = next.state();
                port.frontEnd.applied(transaction, next.outcome(), state);
                answered.accept(next.outcome());
            });
        }

        @Override
        public void sync(Runnable caughtUp) {}

        @Override
        public void touch(long session) {}

        @Override
        public void ask(long session) {}

        @Override
        public boolean isFull() {
            return false;
        }
    }
}
