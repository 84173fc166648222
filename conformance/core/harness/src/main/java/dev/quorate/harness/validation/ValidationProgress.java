package dev.quorate.harness.validation;

import dev.quorate.checker.model.Progress;
import dev.quorate.checker.verdict.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * How far the check of one run has come. The search writes it, and whoever ends the search at a time limit reads it
 * from another thread.
 */
public final class ValidationProgress {
    private final List<Path> files;
    private final Consumer<String> listener;
    private final Progress progress;
    private volatile long lines;
    private volatile long explained;

    /**
     * A check that has not started.
     *
     * @param listener is told the number of lines about once a second
     */
    public ValidationProgress(List<Path> files, Consumer<String> listener) {
        this.files = files;
        this.listener = listener;
        progress = new Progress(listener);
    }

    public Consumer<String> listener() {
        return listener;
    }

    /** Notes that events were explained. */
    public void explained(long events, long linesRead) {
        lines = linesRead;
        explained = events;
        progress.report(() -> "%,d lines explained".formatted(events));
    }

    /** An undecided result, with this reason and the number of lines. */
    public Validation result(String why) {
        String story = "%s: %s; %,d lines were explained until then".formatted(files.get(0), why, explained);
        return new Validation(
                Status.UNDECIDED,
                files,
                lines,
                explained,
                0,
                Map.of(),
                List.of(story),
                false,
                Duration.ZERO,
                Duration.ZERO);
    }
}
