package dev.quorate.harness.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;

class CodeTest {
    sealed interface Event {}

    sealed interface Timer extends Event {}

    record Tick() implements Timer {}

    record Restart() implements Event {}

    @Test
    void theKindsOfEventsAreTheRecordsAtAnyDepth() {
        assertEquals(Set.of("Tick", "Restart"), Binding.kinds(Event.class).keySet());
    }

    @Test
    void anExceptionWithoutAPlaceSaysHowToFindIt() {
        RuntimeException e = new IllegalStateException("no ballot box");
        e.setStackTrace(new StackTraceElement[0]);
        assertEquals(
                "the code throws java.lang.IllegalStateException: no ballot box;"
                        + " to see where, start the JVM with -XX:-OmitStackTraceInFastThrow",
                Code.thrown(e, this));
    }
}
