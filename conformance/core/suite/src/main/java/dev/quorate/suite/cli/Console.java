package dev.quorate.suite.cli;

import dev.quorate.checker.model.Progress;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Result;
import dev.quorate.suite.report.TextReport;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Prints results and progress. On a terminal, progress is a single line that is overwritten. Elsewhere, it appears at
 * most every 15 seconds. All text is {@linkplain Escaped#visible escaped}, because much of it comes from files.
 */
public final class Console {
    private static final long PLAIN_INTERVAL_NANOS = 15_000_000_000L;

    private static final String CLEAR = "\r\u001b[K";

    // Set by the launcher, because java.io.Console detects terminals differently in each version of Java.
    private static final boolean TERMINAL = Boolean.getBoolean("quorate.terminal");

    private final PrintStream out;
    private long lastPlain = System.nanoTime();
    private boolean progressShown;

    public Console() {
        this(System.out);
    }

    Console(PrintStream out) {
        this.out = out;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    public synchronized void line(String format, Object... arguments) {
        clear();
        out.println(Escaped.visible(arguments.length == 0 ? format : String.format(Locale.ROOT, format, arguments)));
    }

    /** Prints a line without formatting it. */
    public synchronized void text(String text) {
        line("%s", text);
    }

    /** Prints a result, with its name in a column of this width. */
    public synchronized void print(Result result, int width) {
        TextReport.lines(result, width).forEach(row -> text(Escaped.line(row)));
    }

    /** The width of a column for the names of these things. */
    public static <T> int width(List<T> things, Function<T, String> name) {
        return things.stream().map(name).mapToInt(String::length).max().orElse(0);
    }

    public synchronized void progress(String text) {
        if (text.contains(Progress.NOTE)) {
            text("  " + text);
        } else if (TERMINAL) {
            out.print(CLEAR + Escaped.line(text));
            out.flush();
            progressShown = true;
        } else if (System.nanoTime() - lastPlain > PLAIN_INTERVAL_NANOS) {
            out.println("  " + Escaped.line(text));
            lastPlain = System.nanoTime();
        }
    }

    /** Prints a message to standard error, in place of a progress line. */
    public static void error(String message) {
        if (TERMINAL) {
            System.out.print(CLEAR);
            System.out.flush();
        }
        System.err.println(Escaped.visible(message));
    }

    private void clear() {
        if (progressShown) {
            out.print(CLEAR);
            progressShown = false;
        }
        lastPlain = System.nanoTime();
    }
}
