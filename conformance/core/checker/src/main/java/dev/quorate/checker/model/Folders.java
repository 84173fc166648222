package dev.quorate.checker.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Names, lists, measures and deletes folders. */
public final class Folders {
    private Folders() {}

    /** A path as a user would write it: relative to the current folder, if it is in there. */
    public static Path relative(Path path) {
        Path here = Path.of("").toAbsolutePath();
        Path absolute = path.toAbsolutePath().normalize();
        return absolute.startsWith(here) && !absolute.equals(here) ? here.relativize(absolute) : absolute;
    }

    /** Whether a folder is Quorate's own clone or release, which the launcher names. */
    public static boolean isOwn(Path folder) {
        String own = System.getProperty("quorate.home");
        try {
            return own != null && Files.isSameFile(folder, Path.of(own));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * The files in a folder and below it, sorted by name. Links are followed, unless they lead back up. Two kinds of
     * folders are listed but not entered, because their files are not the user's: hidden ones, in which Git and editors keep
     * copies, and Quorate's own.
     *
     * @throws UncheckedIOException if a folder cannot be listed
     */
    public static Stream<Path> files(Path folder) {
        return files(folder, _ -> true, new HashSet<>());
    }

    /**
     * The same for a folder that the user has not named. It leaves out the folders that cannot be listed.
     *
     * @param depth 1 for the folder itself, 2 for the folders in it, and so on
     */
    public static Stream<Path> readableFiles(Path folder, int depth) {
        return files(
                folder,
                below -> Files.isReadable(below) && folder.relativize(below).getNameCount() < depth,
                new HashSet<>());
    }

    private static Stream<Path> files(Path folder, Predicate<Path> isWanted, Set<Path> followed) {
        // Emacs marks a file that it edits with a hidden link that leads nowhere.
        return Catalog.list(folder).stream()
                .filter(file -> !isHidden(file) || Files.exists(file))
                .flatMap(file -> Files.isDirectory(file)
                                && !isHidden(file)
                                && !isOwn(file)
                                && isWanted.test(file)
                                && isNew(file, followed)
                        ? files(file, isWanted, followed)
                        : Stream.of(file));
    }

    /** Each link is followed once, and none that leads back up. Otherwise files would repeat, perhaps for ever. */
    private static boolean isNew(Path folder, Set<Path> followed) {
        if (!Files.isSymbolicLink(folder)) {
            return true;
        }
        Path parent = Project.real(folder.toAbsolutePath().getParent());
        return !parent.startsWith(Project.real(folder)) && followed.add(parent.resolve(folder.getFileName()));
    }

    public static boolean isHidden(Path file) {
        return String.valueOf(file.getFileName()).startsWith(".");
    }

    /** The size of all files in a folder, in bytes. Files that are deleted meanwhile do not count. */
    public static long size(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(Path::toFile)
                    .mapToLong(file -> file.isFile() ? file.length() : 0)
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }

    /** Deletes a folder and everything in it, if it exists. */
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> paths = Files.walk(folder)) {
                for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        }
    }
}
