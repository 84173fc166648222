package dev.quorate.checker.model;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads library paths. A library path is a list of folders and jars that contain TLA+ modules. */
public final class Library {
    /** The modules at the top of a jar. A name with a separator could lead out of the folder. */
    private static final Pattern UNPACKED = Pattern.compile("[\\w$]+\\.tla");

    /** The folder for each version of a jar. */
    private static final Map<String, Path> FOLDERS = new ConcurrentHashMap<>();

    /** The files in each version of a jar. */
    private static final Map<String, Set<String>> NAMES = new ConcurrentHashMap<>();

    private Library() {}

    /** The entries of a list that is written like a class path. */
    public static List<Path> split(String list) {
        return Stream.of(list.split(Pattern.quote(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
    }

    /** Writes entries like a class path, with absolute paths. */
    public static String join(Stream<Path> entries) {
        return entries.map(Library::asEntry).collect(Collectors.joining(File.pathSeparator));
    }

    private static String asEntry(Path entry) {
        String text = entry.toAbsolutePath().toString();
        if (text.contains(File.pathSeparator)) {
            throw new BadInputException(
                    text + ": TLC would take this for two folders; use a path without \"" + File.pathSeparator + "\"");
        }
        return text;
    }

    /**
     * Checks an entry that a user has given.
     *
     * @param source where the user has given it, such as {@code --library}
     * @return its absolute path
     * @throws BadInputException if it is neither a folder nor a jar
     */
    public static Path checked(String source, Path entry) {
        if (!Files.exists(entry)) {
            throw new BadInputException(source + " " + entry + ": there is no such folder or jar");
        }
        Path absolute = absolute(entry);
        folderOf(absolute);
        return absolute;
    }

    /** An absolute path. After a link, {@code ..} leads to the folder above its target. Other links keep their names. */
    public static Path absolute(Path given) {
        Path path = given.toAbsolutePath().getRoot();
        try {
            for (Path name : given.toAbsolutePath()) {
                path = (name.endsWith("..") ? path.toRealPath() : path)
                        .resolve(name)
                        .normalize();
            }
            return path;
        } catch (IOException e) {
            throw new BadInputException(given + ": there is no such file", e);
        }
    }

    /**
     * These entries, each followed by those that the {@code Class-Path} of its manifest adds. That is how the official TLC finds the
     * CommunityModules beside it.
     */
    public static List<Path> withLinked(List<Path> entries) {
        Set<Path> all = new LinkedHashSet<>();
        entries.forEach(entry -> addWithLinked(entry, all));
        return List.copyOf(all);
    }

    private static void addWithLinked(Path entry, Set<Path> all) {
        if (all.add(entry) && Files.isRegularFile(entry)) {
            linkedBy(entry).forEach(linked -> addWithLinked(linked, all));
        }
    }

    private static List<Path> linkedBy(Path entry) {
        try (JarFile jar = new JarFile(entry.toFile(), false)) {
            Path real = entry.toRealPath();
            return Stream.ofNullable(jar.getManifest())
                    .flatMap(manifest ->
                            Stream.ofNullable(manifest.getMainAttributes().getValue("Class-Path")))
                    .flatMap(list -> Stream.of(list.split("\\s+", -1)))
                    .filter(url -> !url.isEmpty())
                    .map(url -> URLDecoder.decode(
                            url.replaceFirst("^file:", "").replace("+", "%2B"), StandardCharsets.UTF_8))
                    .filter(name -> name.matches(".*[/.]")
                            ? Files.isDirectory(real.resolveSibling(name))
                            : isJar(real.resolveSibling(name)))
                    .map(name -> real.resolveSibling(name).normalize())
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            // Java cannot use such a jar either. The error is reported when its files are read.
            return List.of();
        }
    }

    private static boolean isJar(Path file) {
        try {
            new ZipFile(file.toFile()).close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a folder or jar has a file. */
    public static boolean has(Path entry, String file) {
        return Files.isRegularFile(entry)
                ? NAMES.computeIfAbsent(versionOf(entry), _ -> namesIn(entry)).contains(file)
                : entry.resolve(file).toFile().exists();
    }

    private static Set<String> namesIn(Path entry) {
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().map(ZipEntry::getName).collect(Collectors.toSet());
        } catch (IOException e) {
            throw new BadInputException(entry + ": cannot read the jar: " + e.getMessage(), e);
        }
    }

    /** A key that changes with a jar. */
    static String versionOf(Path jar) {
        File file = jar.toAbsolutePath().toFile();
        return file + " " + file.lastModified() + " " + file.length();
    }

    /** The bytes of such a file; empty if it is missing. A class loader would close the jar for all threads. */
    static byte[] read(Path entry, String file) throws IOException {
        if (!has(entry, file)) {
            return new byte[0];
        } else if (Files.isDirectory(entry)) {
            return Files.readAllBytes(entry.resolve(file));
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.getInputStream(jar.getEntry(file)).readAllBytes();
        }
    }

    /**
     * The folder with the modules of an entry. Those of a jar are unpacked, because TLC reads only files.
     *
     * @throws BadInputException if the entry is a file, but no jar
     */
    public static Path folderOf(Path entry) {
        File file = entry.toAbsolutePath().toFile();
        return file.isFile() ? FOLDERS.computeIfAbsent(versionOf(entry), key -> unpack(file)) : file.toPath();
    }

    private static Path unpack(File file) {
        try (ZipFile jar = new ZipFile(file)) {
            Path folder = Files.createTempDirectory("quorate-library-");
            folder.toFile().deleteOnExit();
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (UNPACKED.matcher(entry.getName()).matches()) {
                    Path copy = folder.resolve(entry.getName());
                    copy.toFile().deleteOnExit();
                    try (InputStream content = jar.getInputStream(entry)) {
                        Files.copy(content, copy);
                    }
                }
            }
            return folder;
        } catch (IOException e) {
            throw new BadInputException(
                    file + ": expected a folder or a jar with modules, but cannot unpack it: " + e.getMessage(), e);
        }
    }
}
