package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.service.FrontEndHost;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.Transaction;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

/** The replica goes on while the port's thread runs no task. */
class StuckPortTest {
    private final MockTicker clock = Ticker.newMockTicker();
    private final EmbeddedChannel thread =
            EmbeddedChannel.builder().ticker(clock).build();
    private final FrontEnd frontEnd = new FrontEnd(null, FrontEndHost.of(thread.eventLoop()));
    private State state = StateMachine.initial();

    private void turn(int transactions) {
        clock.advanceMillis(1_000);
        frontEnd.turnBegan(frontEnd.host().nanos() / 1000);
        for (int i = 0; i < transactions; i++) {
            StateMachine.Applied next = StateMachine.apply(state, new Transaction.NoOp());
            state = next.state();
            frontEnd.applied(new Transaction.NoOp(), next.outcome(), state);
        }
        frontEnd.turnEnded();
    }

    @Test
    void itKeepsOnlyTheLastState() {
        frontEnd.serving(state);
        turn(1);
        turn(110_000);
        WeakReference<State> passed = new WeakReference<>(state);
        turn(1);
        System.gc();
        assertTrue(passed.refersTo(null));
        for (int i = 0; i < 2; i++) {
            thread.runPendingTasks();
            assertEquals(state, frontEnd.state().orElseThrow());
            turn(1);
        }
    }
}
