package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.peers.RateLimitedLog;
import io.grpc.Status.Code;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

class UnreadAnswersTest {
    private long nanos;
    private final UnreadAnswers unread =
            new UnreadAnswers(100, () -> nanos, new RateLimitedLog(NOPLogger.NOP_LOGGER, () -> nanos));

    @Test
    void disconnectingMakesRoomOnlyOnceInARound() {
        EmbeddedChannel first = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        Channel second = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        for (Channel client : List.of(first, second)) {
            unread.add(client, client, 80);
            nanos += 4_000_000_000L;
            unread.makeRoomForStreams();
        }
        assertEquals(List.of(false, true), List.of(first.isOpen(), second.isOpen()));
        first.runPendingTasks();
        unread.makeRoomForStreams();
        assertFalse(second.isOpen());
    }

    /** Each of its calls ends before the answer is old. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatFillsTheMemoryAgainAndAgainStaysOnlyIfStreamsGetTheirTurns(boolean leavesGaps) {
        Channel greedy = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        Channel modest = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        for (; nanos < 4_000_000_000L; nanos += 50_000_000) {
            unread.add("short", modest, 1);
            unread.add("long", greedy, 80);
            unread.makeRoomForStreams();
            assertTrue(unread.stopsStreams());
            unread.release("short");
            unread.release("long");
            assertTrue(!leavesGaps || !unread.stopsStreams());
        }
        assertEquals(leavesGaps, greedy.isOpen());
        assertTrue(modest.isOpen());
    }

    private record NotingCall(List<StatusException> failures) implements StubCall {
        @Override
        public void fail(StatusException why) {
            failures.add(why);
        }
    }

    @Test
    void whileTheMemoryIsFullOfRecentAnswersOnlyShortOnesAreSent() {
        Channel reader = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
        unread.add("recent", reader, 100);
        List<StatusException> failures = new ArrayList<>();
        unread.admits(new NotingCall(failures), UnreadAnswers.FEW_BYTES, true);
        assertEquals(List.of(), failures);
        unread.admits(new NotingCall(failures), UnreadAnswers.FEW_BYTES + 1, true);
        assertEquals(
                List.of(Code.UNAVAILABLE),
                failures.stream().map(StatusException::status).toList());
        assertTrue(reader.isOpen());
    }
}
