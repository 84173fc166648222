package dev.quorate.server.net;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs events that anybody on the network can cause. It writes at most ten lines of each kind in a minute, and the next
 * line says how many were left out. The kinds are constants in the code, and never contain input.
 */
public final class RateLimitedLog {
    static final int LINES = 10;
    static final long MINUTE_NANOS = 60_000_000_000L;

    private final Logger log;
    private final LongSupplier nanoTime;
    private final Map<String, Window> windows = new HashMap<>();

    public RateLimitedLog(Logger log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
    }

    public void info(String kind, String message) {
        admit(kind, message).ifPresent(log::info);
    }

    public void warn(String kind, String message) {
        admit(kind, message).ifPresent(log::warn);
    }

    /** Logs with a stack trace, for bugs in this process. */
    public void error(String kind, String message, Throwable fault) {
        admit(kind, message).ifPresent(line -> log.error(line, fault));
    }

    /** Returns the line, unless it must be left out. */
    synchronized Optional<String> admit(String kind, String message) {
        Window window = windows.computeIfAbsent(kind, k -> new Window(nanoTime.getAsLong()));
        long now = nanoTime.getAsLong();
        if (now - window.startNanos < MINUTE_NANOS && window.lines >= LINES) {
            window.leftOut++;
            return Optional.empty();
        }
        String suffix = window.leftOut == 0 ? "" : " (and " + window.leftOut + " more of this kind, not shown)";
        if (now - window.startNanos >= MINUTE_NANOS) {
            window.startNanos = now;
            window.lines = 0;
            window.leftOut = 0;
        }
        window.lines++;
        return Optional.of(message + suffix);
    }

    private static final class Window {
        private long startNanos;
        private int lines;
        private long leftOut;

        Window(long startNanos) {
            this.startNanos = startNanos;
        }
    }
}
