package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangDetectorTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            CASE                  | AWAITED | FIRST BYTES | BYTES EACH LOOK | LOOKS | SECONDS BETWEEN | HANGS
            nothing moves         | true    | 0           | 0               | 5     | 1               | true
            not for long          | true    | 0           | 0               | 3     | 1               | false
            nobody waits          | false   | 0           | 0               | 60    | 1               | false
            slow                  | true    | 0           | 1               | 60    | 1               | false
            a paused process      | true    | 0           | 0               | 1     | 60              | false
            checking a huge state | true    | 3000000000  | 0               | 10    | 1               | false
            but not for ever      | true    | 3000000000  | 0               | 25    | 1               | true
            """)
    void onlyAwaitedWorkThatStandsStillHangs(
            String name, boolean isAwaited, long first, long each, int looks, long seconds, boolean hangs) {
        AtomicLong bytes = new AtomicLong();
        HangDetector detector = new HangDetector(bytes::get);
        bytes.set(first);
        for (int look = 1; look <= looks; look++) {
            bytes.addAndGet(each);
            detector.look(look * seconds * Replicas.SECOND, isAwaited);
        }
        assertEquals(hangs, detector.hangs(), name);
    }
}
