package dev.quorate.server.protocols;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.complete.Transaction;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.zookeeper.PeerConnections;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZabCodecTest {
    private static final NodeId LEADER = new NodeId("1");
    private static final NodeId FOLLOWER = new NodeId("2");
    private static final Command COMMAND = new Command("x".repeat(1000));

    private final ZabCodec codec = new ZabCodec();
    private final ZabComplete zab = new ZabComplete(Set.of(LEADER, FOLLOWER), Set.of(), 1, 1, all -> all);
    private Node state = zab.initial(FOLLOWER).withLeader(Optional.of(LEADER)).withPhase(Phase.DISCOVERY);
    private ServerState onDisk = server(zab.initial(FOLLOWER));

    @Test
    void aLongHistoryIsWrittenInShortRecordsAndAdoptedAtOnce() {
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 2));
        for (int i = 1; i <= 20; i++) {
            receive(new Message.Diff(LEADER, FOLLOWER, List.of(new Transaction(new Zxid(1, i), COMMAND))));
            if (i == 10) {
                checkpoint();
            }
        }
        assertEquals(History.EMPTY, onDisk.zab().history());
        receive(new Message.NewLeader(LEADER, FOLLOWER, 2));
        assertEquals(20, state.history().length());
        assertEquals(state.history(), onDisk.zab().history());
    }

    @Test
    void aRestartWritesNothingAndTheNextAttemptBeginsWithTheOwnHistory() {
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 2));
        receive(new Message.Diff(LEADER, FOLLOWER, List.of(new Transaction(new Zxid(1, 1), COMMAND))));
        receive(new Message.NewLeader(LEADER, FOLLOWER, 2));
        assertFalse(restartAbandonsRecords());
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 3));
        receive(new Message.Diff(LEADER, FOLLOWER, List.of(new Transaction(new Zxid(1, 2), COMMAND))));
        assertTrue(restartAbandonsRecords());
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 4));
        receive(new Message.Diff(LEADER, FOLLOWER, List.of(new Transaction(new Zxid(2, 1), COMMAND))));
        receive(new Message.NewLeader(LEADER, FOLLOWER, 4));
        assertEquals(2, state.history().length());
        assertEquals(state.history(), onDisk.zab().history());
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "9, 2", "6, 0", "6, 2", "8, 1", "0, 0", "0, 2"})
    void aCheckpointSaysWhichPartBothHistoriesShare(int kept, int added) {
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 2));
        receiveTransactions(1, 9);
        receive(new Message.NewLeader(LEADER, FOLLOWER, 2));
        assertFalse(restartAbandonsRecords());
        receive(new Message.NewEpoch(LEADER, FOLLOWER, 3));
        receive(new Message.Trunc(LEADER, FOLLOWER, new Zxid(Math.min(1, kept), kept)));
        receiveTransactions(2, added);
        assertEquals(kept < 9 ? kept : Long.MAX_VALUE, codec.lastToStay(Long.MAX_VALUE, checkpoint()));
        assertEquals(state.history(), onDisk.zab().history());
        for (int i = 1; i <= kept; i++) {
            assertSame(
                    onDisk.zab().history().at(i), onDisk.zab().initialHistory().at(i));
        }
        receive(new Message.NewLeader(LEADER, FOLLOWER, 3));
        assertEquals(kept + added, state.history().length());
        assertEquals(state.history(), onDisk.zab().history());
    }

    private void receiveTransactions(int epoch, int count) {
        for (int i = 1; i <= count; i++) {
            receive(new Message.Diff(LEADER, FOLLOWER, List.of(new Transaction(new Zxid(epoch, i), COMMAND))));
        }
    }

    private boolean restartAbandonsRecords() {
        ServerState before = server(state);
        state = zab.step(state, new Event.Restart(FOLLOWER))
                .state()
                .withLeader(Optional.of(LEADER))
                .withPhase(Phase.DISCOVERY);
        Encoder record = new Encoder();
        codec.changes(before, new ServerEvent.KeepAlive(FOLLOWER), server(state), record);
        assertEquals(0, record.view().remaining());
        return codec.abandonsRecords(before, server(state));
    }

    private void receive(Message message) {
        ServerState before = server(state);
        state = zab.step(state, new Event.Receive(FOLLOWER, message)).state();
        Encoder record = new Encoder();
        // The codec treats all events but a compaction alike.
        codec.changes(before, new ServerEvent.KeepAlive(FOLLOWER), server(state), record);
        assertTrue(record.view().remaining() < 2 * COMMAND.name().length(), message::toString);
        onDisk = codec.replayAll(onDisk, new Decoder(record.view()));
    }

    private Decoder checkpoint() {
        Encoder records = new Encoder();
        codec.checkpoint(server(state)).forEach(record -> record.accept(records));
        onDisk = codec.replayAll(server(zab.initial(FOLLOWER)), new Decoder(records.view()));
        return new Decoder(records.view());
    }

    private static ServerState server(Node node) {
        return new ServerState(node, dev.quorate.zab.election.Node.INITIAL, PeerConnections.none(0));
    }
}
