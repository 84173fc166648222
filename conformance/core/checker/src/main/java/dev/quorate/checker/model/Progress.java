package dev.quorate.checker.model;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells a listener how far long work has come, at most once a second. */
public final class Progress {
    /** Marks a text that is sent only once, so that it must not be dropped or overwritten. */
    public static final String NOTE = "note: ";

    private static final long INTERVAL_NANOS = 1_000_000_000L;

    private final Consumer<String> listener;
    private long last = System.nanoTime();

    public Progress(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Computes the text and passes it on, unless the last one is too recent. */
    public void report(Supplier<String> text) {
        long now = System.nanoTime();
        if (now - last > INTERVAL_NANOS) {
            last = now;
            listener.accept(text.get());
        }
    }
}
