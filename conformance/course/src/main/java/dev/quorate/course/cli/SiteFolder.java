package dev.quorate.course.cli;

import dev.quorate.checker.model.BadInputException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder of a site. It lists the files that we have written, and only those are ever replaced or deleted. */
final class SiteFolder {
    private static final String LIST = ".quorate-course";

    /** The names of the folders in which runs write their files first. */
    private static final String DRAFT = Pattern.quote(LIST) + "[0-9]+";

    private final Path folder;
    private final Set<String> ours = new TreeSet<>();

    private SiteFolder(Path folder) {
        this.folder = folder;
    }

    /**
     * Accepts a folder that is missing, empty, or ours.
     *
     * @throws BadInputException for any other
     */
    static SiteFolder at(Path folder) {
        SiteFolder site = new SiteFolder(folder);
        try {
            if (folder.toString().isEmpty()) {
                throw new BadInputException("an argument is empty; expected a folder");
            } else if (Files.isRegularFile(folder.resolve(LIST))) {
                site.ours.addAll(Files.readAllLines(folder.resolve(LIST)));
            } else if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !isEmptyFolder(folder)) {
                throw new BadInputException(folder + ": this exists, and is not a course; name a new or empty folder");
            }
        } catch (IOException e) {
            throw new BadInputException(folder + ": cannot read this folder; name another one", e);
        }
        return site;
    }

    /** What an interrupted run has left does not count. */
    private static boolean isEmptyFolder(Path folder) throws IOException {
        return Files.isDirectory(folder) && entries(folder).stream().allMatch(SiteFolder::isDraft);
    }

    private static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }

    private static boolean isDraft(Path entry) {
        return entry.getFileName().toString().matches(DRAFT);
    }

    /** Replaces the site. All files are written before the first is put in place, so a full disk changes nothing. */
    void write(Map<String, byte[]> files) {
        for (String name : files.keySet()) {
            if (!ours.contains(name) && Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new BadInputException(
                        folder.resolve(name) + ": the course would replace this file; move it away");
            }
        }
        try {
            Path draft = Files.createTempDirectory(Files.createDirectories(folder), LIST);
            try {
                for (Map.Entry<String, byte[]> file : files.entrySet()) {
                    Files.write(inItsFolder(draft.resolve(file.getKey())), file.getValue());
                }
                replace(draft, files.keySet());
            } finally {
                deleteDrafts();
            }
        } catch (IOException e) {
            throw new BadInputException(
                    folder + ": cannot write the course here" + reason(e) + "; name another folder", e);
        }
    }

    /** The message of some exceptions is only the name of the file. */
    private static String reason(IOException e) {
        String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
        return e instanceof AccessDeniedException ? " (Permission denied)" : reason == null ? "" : " (" + reason + ")";
    }

    private void replace(Path draft, Set<String> names) throws IOException {
        // The list comes first, so that the next run can finish this one.
        ours.addAll(names);
        list(draft, ours);
        Path real = folder.toRealPath();
        for (String name : names) {
            Files.move(draft.resolve(name), inItsFolder(real.resolve(name)), StandardCopyOption.ATOMIC_MOVE);
        }
        for (String name : ours) {
            // Somebody may have edited the list, so no name may lead out of the folder.
            Path file = real.resolve(name);
            if (!names.contains(name)
                    && file.startsWith(real)
                    && Files.isRegularFile(file)
                    && file.toRealPath().equals(file)) {
                Files.delete(file);
            }
        }
        list(draft, new TreeSet<>(names));
    }

    private void list(Path draft, Set<String> names) throws IOException {
        Files.move(Files.write(draft.resolve(LIST), names), folder.resolve(LIST), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path inItsFolder(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return file;
    }

    /** Also deletes those of interrupted runs. */
    private void deleteDrafts() throws IOException {
        for (Path draft : entries(folder).stream().filter(SiteFolder::isDraft).toList()) {
            try (Stream<Path> all = Files.walk(draft)) {
                for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
