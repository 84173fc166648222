package dev.quorate.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.core.Command;
import dev.quorate.kv.Entry.Register;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EntryTest {
    static Stream<Arguments> entries() {
        return Stream.of(
                Arguments.of(new Register("c3.1"), "register c3.1"),
                Arguments.of(new Request(5, 7, new Put("x", "1")), "5.7 put x 1"),
                Arguments.of(new Request(5, 8, new Get("x")), "5.8 get x"),
                Arguments.of(new Request(5, 9, new CompareAndSet("x", Optional.of("1"), "2")), "5.9 cas x 1 2"),
                Arguments.of(new Request(5, 10, new CompareAndSet("x", Optional.empty(), "1")), "5.10 create x 1"),
                Arguments.of(new Request(5, 11, new Delete("x")), "5.11 delete x"));
    }

    @ParameterizedTest
    @MethodSource("entries")
    void anEntryIsReadAsItWasWritten(Entry entry, String name) {
        assertEquals(new Command(name), entry.command());
        assertEquals(Optional.of(entry), Entry.read(new Command(name)));
    }

    @Test
    void aProtocolsOwnCommandIsNoEntry() {
        assertEquals(Optional.empty(), Entry.read(new Command("NoOp")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words"})
    void aValueIsAWord(String value) {
        assertThrows(IllegalArgumentException.class, () -> new Request(1, 1, new Put("x", value)).command());
    }
}
