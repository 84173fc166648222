package dev.quorate.conformance.server.processes;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A process that can be killed, suspended and started again, such as a server. It ends when this JVM does, unless this
 * JVM is killed; servers started with {@code --until-input-ends} end even then. Thread-safe.
 */
public final class ChildProcess implements AutoCloseable {
    /** Options for a JVM that ends before its second compiler would be of use. */
    public static final List<String> SHORT_LIVED =
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError");

    private static final long TIMEOUT_SECONDS = 10;
    private static final int FIRST_SIGNAL = 128;
    private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();

    /** Other threads go on while the JVM ends, and nothing would stop a process that they start then. */
    private static volatile boolean isJvmEnding;

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            isJvmEnding = true;
                            closeAll(RUNNING);
                        },
                        "stop-children"));
    }

    private final String name;
    private final List<String> command;
    private final Path log;
    private Optional<Process> process = Optional.empty();
    /** A shell that resumes the suspended process when its input ends, which is when this JVM ends at the latest. */
    private Optional<Process> waker = Optional.empty();

    private boolean closed;
    private int exitStatus;
    private long peakMemory;
    private Optional<String> failure = Optional.empty();

    /**
     * Prepares a process. It does not run yet.
     *
     * @param name its name in messages
     * @param log the file for everything that it prints, across restarts
     */
    public ChildProcess(String name, List<String> command, Path log) {
        this.name = name;
        this.command = List.copyOf(command);
        this.log = log;
    }

    /** The command line of a JVM of the same version as this one. */
    public static List<String> java(
            List<String> jvmOptions, String classPath, String mainClass, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        // As in server.jvm. Netty would manage its buffers differently without it.
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.addAll(List.of("-cp", classPath, mainClass));
        command.addAll(arguments);
        return command;
    }

    /** Runs a short command. Returns whether it exists, and has exited with status 0. */
    public static boolean succeeds(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Starts the process, unless it is running or closed. */
    public void start() {
        startAs(UnaryOperator.identity());
    }

    /** The same, with a command line that is changed for this one start. */
    public synchronized void startAs(UnaryOperator<List<String>> change) {
        if (closed || isRunning()) {
            return;
        }
        // Either the hook finds this process, or this thread sees the flag.
        RUNNING.add(this);
        if (isJvmEnding) {
            return;
        }
        try {
            process = Optional.of(new ProcessBuilder(change.apply(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name + ": " + e.getMessage(), e);
        }
    }

    /** Whether the process runs. It may be suspended. */
    public synchronized boolean isRunning() {
        noticeEnd();
        return process.isPresent();
    }

    /** How the process ended when nobody had asked it to, the first time that this happened. */
    public synchronized Optional<String> failure() {
        noticeEnd();
        return failure;
    }

    private void noticeEnd() {
        if (process.isPresent() && !process.get().isAlive()) {
            exitStatus = process.get().exitValue();
            String how = exitStatus > FIRST_SIGNAL
                    ? "was killed by signal " + (exitStatus - FIRST_SIGNAL)
                    : "exited with status " + exitStatus + ": " + lastLine();
            if (!closed && failure.isEmpty()) {
                failure = Optional.of(name + " (pid " + process.get().pid() + ") " + how);
            }
            process = Optional.empty();
        }
    }

    /** The status with which the process exited by itself. */
    public synchronized int exitStatus() {
        return exitStatus;
    }

    /** The process ID, while it runs. */
    public synchronized Optional<Long> pid() {
        return isRunning() ? process.map(Process::pid) : Optional.empty();
    }

    /** The most memory, in bytes, that the process has used in any of its lives; 0 if the system does not tell. */
    synchronized long peakMemory() {
        return Math.max(peakMemory, pid().map(ChildProcess::peakMemory).orElse(0L));
    }

    private static long peakMemory(long pid) {
        try (Stream<String> lines = Files.lines(Path.of("/proc", String.valueOf(pid), "status"))) {
            return lines.filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    /** Kills the process with SIGKILL and waits until it has ended. Returns false if it was not running. */
    public synchronized boolean kill() {
        if (!isRunning()) {
            return false;
        }
        peakMemory = peakMemory();
        await(process.get().destroyForcibly());
        process = Optional.empty();
        resume();
        return true;
    }

    private static void await(Process process) {
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Suspends the process with SIGSTOP. Returns false if it was not running, or suspended already. */
    public synchronized boolean suspend() {
        if (!isRunning() || waker.isPresent()) {
            return false;
        }
        String pid = String.valueOf(process.get().pid());
        try {
            waker = Optional.of(new ProcessBuilder("sh", "-c", "kill -STOP $0; read line; kill -CONT $0", pid)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start());
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot suspend " + name + ": " + e.getMessage(), e);
        }
    }

    /** Resumes the process if it is suspended. */
    public synchronized void resume() {
        waker.ifPresent(shell -> {
            closeInput(shell);
            await(shell);
        });
        waker = Optional.empty();
    }

    private static void closeInput(Process process) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            // The process has ended already.
        }
    }

    /** Writes a line to the standard input of the process. It is lost if the process has ended. */
    public synchronized void tell(String line) {
        process.ifPresent(running -> new PrintWriter(running.outputWriter(), true).println(line));
    }

    /** Everything that the process has printed. Bytes that are not UTF-8 are replaced. */
    public List<String> printed() {
        try {
            String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            return text.lines().toList();
        } catch (IOException e) {
            return List.of("cannot read " + log);
        }
    }

    /** The last line printed, without the details of a stack trace. */
    String lastLine() {
        return printed().stream()
                .filter(line -> !line.isBlank() && !line.startsWith("\t"))
                .reduce((first, second) -> second)
                .orElse("it printed nothing");
    }

    /**
     * Ends the process for good by closing its standard input.
     *
     * @return whether it then exited with status 0, in time
     */
    public boolean finish(long seconds) {
        Optional<Process> ending = ending();
        ending.ifPresent(ChildProcess::closeInput);
        try {
            return ending.isEmpty()
                    || (ending.get().waitFor(seconds, TimeUnit.SECONDS)
                            && ending.get().exitValue() == 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            ending.ifPresent(Process::destroyForcibly);
        }
    }

    private synchronized Optional<Process> ending() {
        resume();
        noticeEnd();
        closed = true;
        RUNNING.remove(this);
        return process;
    }

    /** Ends the process for good. */
    @Override
    public void close() {
        closeAll(List.of(this));
    }

    /** Ends several processes for good. They get ten seconds to exit before they are killed. */
    private static void closeAll(Collection<ChildProcess> children) {
        List<Process> ending =
                children.stream().flatMap(child -> child.ending().stream()).toList();
        ending.forEach(Process::destroy);
        for (Process process : ending) {
            try {
                if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    await(process.destroyForcibly());
                }
            } catch (InterruptedException e) {
                process.destroyForcibly();
                Thread.currentThread().interrupt();
            }
        }
    }
}
