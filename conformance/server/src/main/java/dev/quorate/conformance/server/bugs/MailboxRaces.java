package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.model.Folders;
import dev.quorate.server.turns.Mailbox;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.LincheckAssertionError;

/** Two threads add an item each to a mailbox, and a third one takes both. Lincheck has them take turns in many ways. */
public final class MailboxRaces {
    private static final int INTERLEAVINGS = 500;

    /**
     * Lincheck does not switch threads at objects that seem local to one. It does not see that a thread shares what its
     * task has captured, but it does see a static field.
     */
    @SuppressWarnings("unused")
    private static Runnable shared;

    private MailboxRaces() {}

    /** Exits with an error if an item is never taken. */
    public static void main(String[] args) {
        Lincheck.runConcurrentTest(INTERLEAVINGS, MailboxRaces::handOver);
    }

    /**
     * Returns whether all items are always taken, with a bug or without. This needs a process of its own: Lincheck does
     * not control the threads of code that another class loader has loaded.
     */
    public static boolean isRight(Optional<PlantedBug> bug) throws IOException, InterruptedException {
        Path classes = Files.createTempDirectory("quorate-bug-");
        if (bug.isPresent()) {
            bug.get().writeTo(classes);
        }
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classes + File.pathSeparator + System.getProperty("java.class.path"),
                        MailboxRaces.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Folders.delete(classes);
        if (process.waitFor() != 0 && !output.contains(LincheckAssertionError.class.getName())) {
            throw new IllegalStateException("cannot look for races: " + output);
        }
        return process.exitValue() == 0;
    }

    private static Thread start(Runnable task) {
        shared = task;
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }

    private static void handOver() {
        Mailbox<Integer> mailbox = new Mailbox<>(2, 64 << 20, item -> 0);
        Monitor taker = new Monitor();
        mailbox.onWake(taker::unpark);
        start(() -> mailbox.offer(1));
        start(() -> mailbox.offer(2));
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < 2) {
            mailbox.listen();
            mailbox.drain(taken, 2);
            if (taken.size() < 2) {
                taker.park();
            }
        }
    }

    /** Stands for an event loop that has nothing to do. Lincheck assumes that a parked thread may continue at any time. */
    private static final class Monitor {
        private boolean permit;

        synchronized void park() {
            try {
                while (!permit) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            permit = false;
        }

        synchronized void unpark() {
            permit = true;
            notifyAll();
        }
    }
}
