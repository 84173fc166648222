package dev.quorate.harness.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CodeTest {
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
