package dev.quorate.conformance.server.watches.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Answer.Deleted;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Delete;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Session 1 writes, and session 2 reads from a server that may lag behind. */
class HistoryCheckerTest {
    private final Recording recording = new Recording();
    private long created;

    @BeforeEach
    void createAZnode() {
        created = recording.write(1, Recording.create("/a", "first"));
        recording.get(2, "/a", created);
    }

    @Test
    void aWatchedChangeIsReportedOnce() {
        long changed = recording.write(1, Recording.set("/a", "second"));
        recording.write(1, Recording.set("/a", "third"));
        recording.event(2, Kind.DATA_CHANGED, "/a", changed);
        recording.get(2, "/a", changed);
        assertEquals(List.of(), recording.problems());
        recording.event(2, Kind.DATA_CHANGED, "/a", changed);
        assertEquals(List.of(7), recording.problems());
    }

    @Test
    void aLostEventIsFound() {
        long changed = recording.write(1, Recording.set("/a", "second"));
        recording.get(2, "/a", changed);
        assertEquals(List.of(4), recording.problems());
    }

    @Test
    void anEventThatComesTooLateIsFound() {
        long changed = recording.write(1, Recording.set("/a", "second"));
        recording.exists(2, "/b", changed);
        recording.event(2, Kind.DATA_CHANGED, "/a", changed);
        assertTrue(recording.problems().contains(4));
    }

    @Test
    void anOlderStateIsAllowedOnlyBeforeTheClientHasSeenANewerOne() {
        long other = recording.write(1, Recording.create("/b", "second"));
        recording.get(2, "/a", created);
        recording.get(2, "/a", other);
        assertEquals(List.of(), recording.problems());
        recording.reconnect(2);
        recording.get(2, "/a", created);
        assertEquals(List.of(7), recording.problems());
    }

    @Test
    void aStaleReadIsFound() {
        long changed = recording.write(1, Recording.set("/a", "second"));
        recording.event(2, Kind.DATA_CHANGED, "/a", changed);
        recording.get(2, "/a", created, changed);
        assertEquals(List.of(5), recording.problems());
    }

    @Test
    void aSyncShowsWhatOthersHaveSeen() {
        long other = recording.write(1, Recording.create("/b", "second"));
        recording.reply(2, new Request.Sync(), other, new Answer.Checked());
        assertEquals(List.of(), recording.problems());
        recording.write(1, Recording.create("/c", "third"));
        recording.reply(2, new Request.Sync(), other, new Answer.Checked());
        assertEquals(List.of(6), recording.problems());
    }

    @Test
    void aWriteWithoutAReplyIsPlacedByWhatItHasWritten() {
        recording.writeWithoutReply(1, Recording.set("/a", "second"));
        recording.lostWrite(1, Recording.set("/a", "lost"));
        recording.event(2, Kind.DATA_CHANGED, "/a", recording.zxid());
        recording.get(2, "/a", recording.zxid());
        recording.write(1, Recording.set("/a", "third"));
        assertEquals(List.of(), recording.problems());
    }

    @Test
    void aLostWriteIsFound() {
        recording.forgottenWrite(1, Recording.set("/a", "second"));
        recording.get(1, "/a", recording.zxid());
        assertEquals(List.of(4), recording.problems());
    }

    @Test
    void twoWritesHaveDifferentZxids() {
        recording.reply(1, new Request.Write(new Delete("/a", Operation.ANY_VERSION)), created, new Deleted());
        assertTrue(recording.problems().contains(3));
    }

    @Test
    void aClientThatReturnsHearsWhatItHasMissed() {
        recording.list(2, "/a", created);
        recording.exists(2, "/b", created);
        recording.write(1, Recording.create("/a/child", "second"));
        recording.write(1, Recording.create("/b", "third"));
        recording.write(1, new Delete("/b", Operation.ANY_VERSION));
        recording.reconnect(2);
        recording.event(2, Kind.CHILDREN_CHANGED, "/a", -1);
        recording.get(2, "/a", recording.zxid());
        recording.event(2, Kind.CREATED, "/b", recording.write(1, Recording.create("/b", "fourth")));
        assertEquals(List.of(), recording.problems());
    }

    @Test
    void aRecursiveWatchReportsEverythingUntilTheClientIsAway() {
        recording.reply(1, new Request.WatchTree("/a"), created, new Answer.Checked());
        long child = recording.write(2, Recording.create("/a/child", "second"));
        recording.write(2, Recording.create("/b", "third"));
        recording.event(1, Kind.CREATED, "/a/child", child);
        recording.get(1, "/b", recording.zxid());
        recording.write(2, Recording.set("/a/child", "fourth"));
        recording.reconnect(1);
        recording.get(1, "/b", recording.zxid());
        assertEquals(List.of(), recording.problems());
        recording.event(1, Kind.DATA_CHANGED, "/a", recording.write(2, Recording.set("/a/child", "fifth")));
        assertEquals(List.of(12), recording.problems());
        recording.get(1, "/b", recording.zxid());
        assertEquals(List.of(12, 13), recording.problems());
    }

    @Test
    void aHistoryCanBeStored(@TempDir Path folder) throws IOException {
        recording.event(2, Kind.DATA_CHANGED, "/a", recording.write(1, Recording.set("/a", "second")));
        recording.lostWrite(1, Recording.create("/b", "third"));
        recording.reconnect(1);
        Path file = folder.resolve("history.jsonl");
        Observation.FILE.write(recording.history, file);
        assertEquals(recording.history, Observation.FILE.read(file));
        Files.writeString(file, "{}\n");
        assertThrows(BadInputException.class, () -> Observation.FILE.read(file));
    }

    @Test
    void aWriteMustNotFailBecauseOfAnOldState() {
        Request write = new Request.Write(Recording.set("/b", "third"));
        recording.reply(2, write, created, new Answer.Failed(ErrorCode.NO_NODE));
        assertEquals(List.of(), recording.problems());
        recording.write(1, Recording.create("/b", "second"));
        recording.reply(2, write, created, new Answer.Failed(ErrorCode.NO_NODE));
        assertEquals(List.of(5), recording.problems());
    }

    @Test
    void aRecursiveWatchReportsEachChangeOfATransaction() {
        recording.reply(1, new Request.WatchTree("/a"), created, new Answer.Checked());
        Operation twice = new Operation.Multi(List.of(Recording.set("/a", "second"), Recording.set("/a", "third")));
        long both = recording.write(2, twice);
        recording.history.remove(1); // Session 2 has no watch in this test.
        recording.event(1, Kind.DATA_CHANGED, "/a", both);
        recording.event(1, Kind.DATA_CHANGED, "/a", both);
        recording.exists(1, "/b", both);
        assertEquals(List.of(), recording.problems());
        recording.history.remove(3);
        assertEquals(List.of(5), recording.problems());
    }

    @Test
    void aWriteWithTheZxidOfTheInitialStateIsFound() {
        recording.history.clear();
        Request write = new Request.Write(Recording.create("/b", "second"));
        recording.reply(1, write, 0, new Answer.Created("/b", Stats.NONE));
        assertEquals(List.of(1), recording.problems());
    }
}
