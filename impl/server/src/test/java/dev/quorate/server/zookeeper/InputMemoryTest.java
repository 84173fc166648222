package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InputMemoryTest {
    @Test
    void connectionsGetRoomInTheOrderInWhichTheyAsk() {
        StringBuilder admitted = new StringBuilder();
        InputMemory<String> memory = new InputMemory<>(10, admitted::append);
        assertTrue(memory.admits("a", 10));
        Stream.of("b", "gone", "c", "b").forEach(next -> assertFalse(memory.admits(next, 10)));
        assertTrue(memory.isHeldUpBy("a"));

        memory.release("gone");
        memory.release("a");
        assertFalse(memory.admits("a", 1), "its next packet");
        memory.release("b");
        memory.release("c");

        assertEquals("bca", admitted.toString());
        assertFalse(memory.isHeldUpBy("a"));
    }
}
