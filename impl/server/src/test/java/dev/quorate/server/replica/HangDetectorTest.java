package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangDetectorTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            CASE             | AWAITED | BYTES EACH LOOK | LOOKS | SECONDS BETWEEN | HANGS
            nothing moves    | true    | 0               | 5     | 1               | true
            not for long     | true    | 0               | 3     | 1               | false
            nobody waits     | false   | 0               | 60    | 1               | false
            slow             | true    | 1               | 60    | 1               | false
            a paused process | true    | 0               | 1     | 60              | false
            """)
    void onlyAwaitedWorkThatStandsStillHangs(
            String name, boolean isAwaited, long each, int looks, long seconds, boolean hangs) {
        AtomicLong bytes = new AtomicLong();
        HangDetector detector = new HangDetector(bytes::get);
        for (int look = 1; look <= looks; look++) {
            bytes.addAndGet(each);
            detector.look(look * seconds * Replicas.SECOND, isAwaited);
        }
        assertEquals(hangs, detector.hangs(), name);
    }
}
