package dev.quorate.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.checker.model.BadInputException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A child process that answers each line with one line. */
final class Pipe {
    private static final int MAX_LINE = 16 << 20;
    private static final int KEPT_ERRORS = 2_000;

    /** With a single core, waiting actively would only keep the program from running. */
    private static final long SPIN_NANOS = Runtime.getRuntime().availableProcessors() > 1 ? 100_000 : 0;

    /** The program has died, or has reported an error of its own. */
    static final class Failure extends IOException {
        @Serial
        private static final long serialVersionUID = 1L;

        Failure(String message) {
            super(message.strip());
        }
    }

    private final List<String> command;
    private final boolean showsErrors;
    private final Thread onExit = new Thread(this::kill);
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int limit;
    private volatile Process process;
    private Thread errorReader;

    /** The end of what the current process has written to its standard error. */
    private AtomicReference<String> errors;

    Pipe(List<String> command, boolean showsErrors) {
        this.command = List.copyOf(command);
        this.showsErrors = showsErrors;
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    boolean isOpen() {
        return process != null;
    }

    void open() throws Failure {
        try {
            process = new ProcessBuilder(command).start();
        } catch (IOException e) {
            throw new Failure(
                    "cannot run " + command.get(0) + ": " + e.getMessage().replaceFirst(".*error=\\d+, ", ""));
        }
        position = 0;
        limit = 0;
        AtomicReference<String> tail = new AtomicReference<>("");
        InputStream stream = process.getErrorStream();
        errors = tail;
        errorReader = new Thread(() -> keepErrors(stream, tail), "standard error of the adapter");
        errorReader.setDaemon(true);
        errorReader.start();
    }

    private void keepErrors(InputStream stream, AtomicReference<String> tail) {
        byte[] bytes = new byte[KEPT_ERRORS];
        try {
            for (int count = stream.read(bytes); count >= 0; count = stream.read(bytes)) {
                if (showsErrors) {
                    System.err.write(bytes, 0, count);
                }
                String text = tail.get() + new String(bytes, 0, count, UTF_8);
                tail.set(text.substring(Math.max(0, text.length() - KEPT_ERRORS)));
            }
        } catch (IOException e) {
            // The process was killed, so there is nothing more to read.
        }
    }

    /** Sends a line, and waits for the answer. If the process has died, the pipe is no longer open. */
    String exchange(String line) throws Failure {
        Process child = process;
        try {
            child.getOutputStream().write((line + "\n").getBytes(UTF_8));
            child.getOutputStream().flush();
            return readLine(child.getInputStream());
        } catch (IOException e) {
            throw new Failure(obituary(child));
        }
    }

    private String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        while (line.size() < MAX_LINE) {
            if (position == limit) {
                awaitBriefly(in);
                position = 0;
                limit = Math.max(0, in.read(buffer));
                if (limit == 0) {
                    throw new IOException("end of the stream");
                }
            }
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            line.write(buffer, start, position - start);
            if (position < limit) {
                position++;
                return line.toString(UTF_8);
            }
        }
        throw new BadInputException("it has written %d MiB without ending the line".formatted(MAX_LINE >> 20));
    }

    /** Most answers come sooner than a sleeping thread would wake up. */
    private static void awaitBriefly(InputStream in) throws IOException {
        long end = System.nanoTime() + SPIN_NANOS;
        while (in.available() == 0 && System.nanoTime() - end < 0) {
            Thread.onSpinWait();
        }
    }

    private String obituary(Process child) {
        String how = "the program has closed its standard input or output";
        try {
            if (child.waitFor(2, TimeUnit.SECONDS)) {
                how = "the program has ended with status " + child.exitValue();
                errorReader.join(1_000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        kill();
        List<String> lines = errors.get().lines().toList();
        return how + "\n" + String.join("\n", lines.subList(Math.max(0, lines.size() - 6), lines.size()));
    }

    private void kill() {
        Process child = process;
        process = null;
        if (child != null) {
            child.descendants().forEach(ProcessHandle::destroyForcibly);
            child.destroyForcibly();
        }
    }

    void close() {
        kill();
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException e) {
            // The JVM is ending already, and the hook does no harm.
        }
    }
}
