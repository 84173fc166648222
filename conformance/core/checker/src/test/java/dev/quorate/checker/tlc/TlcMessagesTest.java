package dev.quorate.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import tlc2.tool.FingerprintException;
import tlc2.value.impl.IntValue;

class TlcMessagesTest {
    @Test
    void anErrorInAFingerprintIsToldByItsCause() {
        Throwable cause = new IllegalStateException("the set is infinite");
        assertEquals("the set is infinite", TlcMessages.of(FingerprintException.getNewHead(IntValue.gen(1), cause)));
    }

    @Test
    void anErrorWithoutAMessageIsToldByItsClass() {
        assertEquals("java.lang.IllegalStateException", TlcMessages.of(new IllegalStateException()));
    }
}
