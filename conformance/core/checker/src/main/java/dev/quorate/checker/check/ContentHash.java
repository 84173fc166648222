package dev.quorate.checker.check;

import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.ModuleFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Hashes everything that a check result depends on: files, modules with their dependencies, and classes with theirs.
 */
final class ContentHash {
    /**
     * Modules and operators whose values depend on more than the spec: on other files, or on the time. Random values do
     * not, because TLC always gets the same seed.
     */
    private static final Set<String> IMPURE = Set.of("IOUtils", "Json", "CSV", "JavaTime", "TLCGet");

    private static final Pattern CLASS =
            Pattern.compile("(dev/quorate|org/pcollections|tlc2|tla2sany)/[\\w/$]+|dev\\.quorate\\.[\\w.$]+");
    private static final Path TLC = placeOf("tlc2.TLC");

    private final List<Path> library;

    private final Map<String, String> known = new ConcurrentHashMap<>();

    private final Map<String, Code> classes = new ConcurrentHashMap<>();

    /** When each file was last changed before it was hashed, and its length. */
    private final Map<Path, List<Long>> stamps = new ConcurrentHashMap<>();

    /**
     * A class.
     *
     * @param hash empty if it does not belong to this project
     * @param uses the names of the classes in its constant pool
     */
    private record Code(String hash, Set<String> uses) {}

    ContentHash(List<Path> library) {
        this.library = library;
        // After a build, the jars have other classes than those that run.
        Library.split(System.getProperty("java.class.path")).forEach(jar -> stamps.put(jar, stampOf(jar)));
    }

    /** A hash that more content can be added to. */
    final class Growing {
        private final StringBuilder parts = new StringBuilder();
        private final Set<Path> added = new HashSet<>();

        /** Adds a file. A missing file has a hash of its own. */
        Growing add(Path file) {
            added.add(file);
            parts.append(hashOf(file)).append('\n');
            return this;
        }

        /** Adds files in this order. */
        Growing add(List<Path> files) {
            files.forEach(this::add);
            return this;
        }

        /** Adds a module and the modules that it refers to, directly or not. They are beside it or in the library. */
        Growing addModules(Path module) {
            added.add(module);
            parts.append(once("module " + module, () -> modules(module)));
            return this;
        }

        /** Adds a class and the classes of this project that it refers to. */
        Growing addClasses(Class<?> type) {
            parts.append(tlc()).append(Runtime.version()).append(once("class " + type.getName(), () -> classes(type)));
            return this;
        }

        /** Adds the jar of a class. If the class is in no jar, this is the same as {@link #addClasses}. */
        Growing addJarOf(Class<?> type) {
            Path place = placeOf(type.getName());
            return Files.isRegularFile(place) ? add(place).add(TLC) : addClasses(type);
        }

        /** A user's class path or index of overrides may bring any code, so with them no value equals another. */
        String value() {
            return System.getenv().getOrDefault("QUORATE_CLASSPATH", "").isEmpty()
                            && System.getProperty(ModuleFiles.INDEX_CLASS) == null
                    ? hash(parts.toString().getBytes(StandardCharsets.UTF_8))
                    : UUID.randomUUID().toString();
        }

        /** Whether its files, all modules and all jars are still the same. If not, a check may have read others. */
        boolean isCurrent() {
            return stamps.entrySet().stream()
                    .filter(file -> added.contains(file.getKey())
                            || Stream.of(".tla", ".jar").anyMatch(file.getKey().toString()::endsWith))
                    .allMatch(file -> stampOf(file.getKey()).equals(file.getValue()));
        }
    }

    /** Begins with a text. */
    Growing add(String text) {
        Growing growing = new Growing();
        growing.parts.append(text).append('\n');
        return growing;
    }

    /** Begins with a text, and the modules that TLC uses to validate logs. */
    Growing addTraceModules(String text) {
        Growing growing = add(text);
        for (Path folder : library) {
            try (Stream<Path> files = Files.list(Library.folderOf(folder))) {
                files.filter(file -> file.getFileName().toString().matches("Trace.*\\.(tla|cfg)"))
                        .sorted()
                        .forEach(file -> {
                            growing.add(file);
                            // A generated trace spec is in no file. For TraceAbd.cfg, it extends Abd.tla.
                            String spec = file.getFileName().toString().replaceAll("^Trace|\\.(tla|cfg)$", "");
                            ModuleFiles around = new ModuleFiles(file, library);
                            Stream.of("Trace" + spec, spec)
                                    .flatMap(name -> around.find(name).stream())
                                    .forEach(growing::addModules);
                        });
            } catch (IOException e) {
                throw new UncheckedIOException(folder + ": cannot list the folder", e);
            }
        }
        return growing;
    }

    /** Computes a value only once. Two threads may both compute it, with the same result. */
    private String once(String name, Supplier<String> value) {
        String found = known.get(name);
        if (found == null) {
            found = value.get();
            known.put(name, found);
        }
        return found;
    }

    private String hashOf(Path file) {
        return once("file " + file, () -> {
            stamps.putIfAbsent(file, stampOf(file));
            try {
                if (!Files.exists(file)) {
                    return "none";
                }
                byte[] content = Files.readAllBytes(file);
                return file.toString().endsWith(".jar") ? checksums(content) : hash(content);
            } catch (IOException e) {
                throw new UncheckedIOException(file + ": cannot read the file", e);
            }
        });
    }

    /** Different each time if the values of a spec depend on more than its text, so that no key equals another. */
    private String modules(Path root) {
        ModuleFiles files = new ModuleFiles(root, library);
        if (IMPURE.stream().anyMatch(files::mentions) || !files.overrides().isEmpty()) {
            return UUID.randomUUID().toString();
        }
        return files.communityOperators() + "\n"
                + files.all().stream()
                        .map(file -> file.getFileName() + " " + hashOf(file) + "\n")
                        .collect(Collectors.joining());
    }

    private static List<Long> stampOf(Path file) {
        return List.of(file.toFile().lastModified(), file.toFile().length());
    }

    /**
     * The hash of TLC's jar. Its classes need no hashes of their own. Classes of this project that live in TLC's
     * packages get one.
     */
    private String tlc() {
        return hashOf(TLC);
    }

    /**
     * Finds the classes that a class refers to, by the names in its constant pool. That includes the names in strings,
     * by which a copy of TLC loads classes.
     */
    private String classes(Class<?> root) {
        if (!root.getName().startsWith("dev.quorate.")) {
            // A user's code can depend on anything, so no key may equal another.
            return UUID.randomUUID().toString();
        }
        Map<String, String> found = new TreeMap<>();
        Deque<String> todo = new ArrayDeque<>(List.of(root.getName().replace('.', '/')));
        while (!todo.isEmpty()) {
            String next = todo.pop();
            Code code = classes.computeIfAbsent(next, ContentHash::codeOf);
            if (found.put(next, code.hash()) == null) {
                code.uses().forEach(todo::push);
            }
        }
        return hash(found.toString().getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** The jar or the folder that contains a class. */
    private static Path placeOf(String name) {
        return ModuleFiles.onClassPath(name.replace('.', '/') + ".class").orElseThrow();
    }

    private static Code codeOf(String name) {
        URL file = ContentHash.class.getResource("/" + name + ".class");
        if (file == null || (!name.startsWith("dev/") && placeOf(name).equals(TLC))) {
            return new Code("", Set.of());
        }
        try (InputStream in = file.openStream()) {
            byte[] code = in.readAllBytes();
            return new Code(
                    hash(code),
                    CLASS.matcher(new String(code, StandardCharsets.ISO_8859_1))
                            .results()
                            .map(found -> found.group().replace('.', '/'))
                            .collect(Collectors.toSet()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + name, e);
        }
    }

    /** For megabytes, SHA-256 would take a fifth of a short check, because the JVM has not compiled it yet. */
    private static String checksums(byte[] content) {
        List<Checksum> sums = List.of(new CRC32(), new CRC32C());
        sums.forEach(sum -> sum.update(content));
        return content.length + " " + sums.stream().map(Checksum::getValue).toList();
    }

    private static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
