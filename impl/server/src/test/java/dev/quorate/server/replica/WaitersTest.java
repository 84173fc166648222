package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** If a client left without freeing its room, a server would refuse all commands after enough changes of leader. */
class WaitersTest {
    @ParameterizedTest
    @CsvSource({"1, 100", "100, 3"})
    void aClientFreesItsRoomHoweverItLeaves(int clients, int characters) {
        Waiters waiters = new Waiters(clients, characters);
        Command command = new Command("abc");
        waiters.add(command, reply -> {});
        assertTrue(waiters.isFull());
        waiters.applied(command, "answer");
        assertFalse(waiters.isFull());
        waiters.add(command, reply -> {});
        waiters.giveUp("deposed");
        assertFalse(waiters.isFull());
    }
}
