package dev.quorate.checker.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.Iterator;
import java.util.Random;
import java.util.stream.Stream;

/** Writes a file under another name, and then renames it. So nobody sees a file that is half written. */
public final class AtomicFile {
    /** With a random part, so that it is the name of no file of the user, nor of another process. */
    private static final String PARTIAL = ".%08x.partial".formatted(new Random().nextInt());

    private AtomicFile() {}

    /** Writes a file, and creates its folder. If this fails, the file does not exist or keeps its old content. */
    public static void write(Path file, String text) {
        write(file, Stream.of(text));
    }

    /** The same for a text in pieces, which need not fit into memory together. */
    public static void write(Path file, Stream<String> text) {
        try {
            if (isSpecial(file)) {
                writePieces(file, text);
                return;
            }
            Files.createDirectories(file.toAbsolutePath().getParent());
            // The time may run out while the pieces are made.
            deleteOnExit(partial(file));
            writePieces(partial(file), text);
            if (Files.exists(file) && Files.getFileAttributeView(file, PosixFileAttributeView.class) != null) {
                Files.setPosixFilePermissions(partial(file), Files.getPosixFilePermissions(file));
            }
            commit(file);
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    /** Says why a file cannot be written. */
    public static UncheckedIOException unwritable(Path file, IOException e) {
        // This exception's own message is only a path.
        String why = e instanceof AccessDeniedException ? "permission denied" : e.getMessage();
        return new UncheckedIOException(file + ": cannot write the file: " + why, e);
    }

    private static void deleteOnExit(Path file) throws IOException {
        try {
            file.toFile().deleteOnExit();
        } catch (IllegalStateException e) {
            throw new IOException("the program is ending", e);
        }
    }

    private static void writePieces(Path file, Stream<String> text) throws IOException {
        // Unlike Files' own writer, this one accepts half a character, which SubSeq can cut from a string.
        try (Writer out = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(file), UTF_8))) {
            for (Iterator<String> pieces = text.iterator(); pieces.hasNext(); ) {
                out.write(pieces.next());
            }
        }
    }

    /** Where to write the content of a file, until {@link #commit}. */
    public static Path partial(Path file) {
        return file.resolveSibling(file.getFileName() + PARTIAL);
    }

    /** Replaces a file by its {@link #partial} content. */
    public static void commit(Path file) throws IOException {
        if (isSpecial(file)) {
            try (OutputStream out = Files.newOutputStream(file)) {
                Files.copy(partial(file), out);
            }
            Files.delete(partial(file));
        } else {
            Files.move(partial(file), file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** A link, a pipe or a device, such as {@code /dev/stdout}, must stay what it is. So it is written in place. */
    private static boolean isSpecial(Path file) {
        return Files.isSymbolicLink(file) || (Files.exists(file) && !Files.isRegularFile(file));
    }
}
