package dev.quorate.server.cli;

import static java.util.Objects.requireNonNull;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.quorate.server.storage.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Creates a file or a folder that gets its name when it is complete. Nothing is left after a failure or Ctrl-C. */
final class Draft {

    /** Creates the file or folder, and makes it durable. */
    interface Author {
        void write(Path draft) throws IOException;
    }

    private Draft() {}

    /** Where a target really is. A link must stay, and what it names must be replaced. */
    static Path place(Path target) throws IOException {
        Path whole = target.toAbsolutePath();
        return Files.exists(whole)
                ? whole.toRealPath()
                : requireNonNull(whole.getParent()).toRealPath().resolve(whole.getFileName());
    }

    /** Creates the target. An existing file or an empty folder is replaced. */
    static void create(Path target, Author author) throws IOException {
        Path place = place(target);
        Path parent = requireNonNull(place.getParent());
        Thread writer = Thread.currentThread();
        CompletableFuture<Boolean> tidy = new CompletableFuture<>();
        // The writer cleans up by itself. Otherwise it could create a file just after the folder was emptied.
        Thread stop = new Thread(() -> {
            writer.interrupt();
            tidy.join();
        });
        Runtime.getRuntime().addShutdownHook(stop);
        try {
            Path aside = Files.createTempDirectory(parent, "quorate-unfinished-");
            try {
                author.write(aside.resolve("draft"));
                FileDisk disk = new FileDisk();
                disk.rename(aside.resolve("draft"), place);
                disk.forceFolder(parent);
            } finally {
                MoreFiles.deleteRecursively(aside, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } finally {
            tidy.complete(true);
            forget(stop);
        }
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The JVM ends now. The failure that the interrupt has caused is not worth a message.
            while (true) {
                LockSupport.park();
            }
        }
    }
}
