package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The quota counts the lengths of values, in the state and in a log that is kept for others. They must not take much more. */
class HeapTest {
    @Test
    void longValuesCanFillTwoThirdsOfTheHeap() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(
                        java, "@server.jvm", "-Xmx256m", "-cp", "target/test-classes", Values.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    /** Holds 170 MiB, in values of the lengths that fit worst. */
    static final class Values {
        private Values() {}

        public static void main(String[] arguments) {
            for (int bytes : new int[] {1 << 19, 1 << 20, (4 << 20) / 3}) {
                System.out.println(new byte[(170 << 20) / bytes][bytes].length + " values fit");
            }
        }
    }
}
