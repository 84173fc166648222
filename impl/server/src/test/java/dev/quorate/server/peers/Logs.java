package dev.quorate.server.peers;

import dev.quorate.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Captures what is logged until it is closed. This works because slf4j-simple looks up {@link System#err} for each
 * line.
 */
public final class Logs implements AutoCloseable {
    private final PrintStream before = System.err;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();

    public Logs() {
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
    }

    public String text() {
        return text.toString(StandardCharsets.UTF_8);
    }

    public long lines(String with) {
        return text().lines().filter(line -> line.contains(with)).count();
    }

    public void awaitLine(String with) {
        Await.until("the log has '" + with + "'", () -> lines(with) > 0, this::text);
    }

    @Override
    public void close() {
        System.setErr(before);
    }
}
