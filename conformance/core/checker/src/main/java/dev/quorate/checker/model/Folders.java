package dev.quorate.checker.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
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
     * The files in a folder and below it, sorted by name. Links are followed, unless they lead back up. If Quorate itself
     * lies below the folder, its files are not the user's, and are left out.
     *
     * @param depth 1 for the folder itself, 2 for the folders in it, and so on
     * @throws UncheckedIOException if a folder cannot be listed
     */
    public static List<Path> files(Path folder, int depth) {
        return files(folder, depth, List.of()).toList();
    }

    private static Stream<Path> files(Path folder, int depth, List<Path> above) {
        Path real = Project.real(folder);
        if (depth == 0
                || above.stream().anyMatch(each -> each.startsWith(real))
                || (!above.isEmpty() && isOwn(folder))) {
            return Stream.empty();
        }
        List<Path> way = Stream.concat(above.stream(), Stream.of(real)).toList();
        return Catalog.list(folder).stream()
                .flatMap(file -> Files.isDirectory(file) ? files(file, depth - 1, way) : Stream.of(file));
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
