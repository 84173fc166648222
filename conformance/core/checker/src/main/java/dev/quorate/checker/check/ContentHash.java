package dev.quorate.checker.check;

import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.ModelFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hashes everything that a check result depends on: files, modules with their dependencies, and classes with theirs.
 */
final class ContentHash {
    private static final Pattern WORD = Pattern.compile("\\w+");

    /**
     * Modules and operators whose values depend on more than the spec: on other files, or on the time. Random values do
     * not, because TLC always gets the same seed.
     */
    private static final Set<String> IMPURE = Set.of("IOUtils", "Json", "CSV", "JavaTime", "TLCGet");

    private static final List<String> STANDARD =
            List.of("Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "TLC", "Strings");

    private static final Pattern CLASS =
            Pattern.compile("(dev/quorate|org/pcollections|tlc2|tla2sany)/[\\w/$]+|dev\\.quorate\\.[\\w.$]+");
    private static final String TLC = placeOf("tlc2.TLC");

    private final List<Path> library;
    private final boolean hasOverrides;
    private final Map<String, String> known = new ConcurrentHashMap<>();

    /** The names of the files in each folder with each suffix. */
    private final Map<String, Set<String>> folders = new ConcurrentHashMap<>();

    private final Map<Path, Module> modules = new ConcurrentHashMap<>();
    private final Map<String, Code> classes = new ConcurrentHashMap<>();

    /** When each file was last changed before it was hashed, and its length. */
    private final Map<Path, List<Long>> stamps = new ConcurrentHashMap<>();

    /**
     * A module.
     *
     * @param hash different each time if the module's values depend on more than the spec, so that no key equals another
     * @param words all its words, among them the names of the modules that it refers to
     */
    private record Module(String hash, Set<String> words) {}

    /**
     * A class.
     *
     * @param hash empty if it does not belong to this project
     * @param uses the names of the classes in its constant pool
     */
    private record Code(String hash, Set<String> uses) {}

    ContentHash(List<Path> library) {
        hasOverrides = !Library.withOwnOverrides(library).isEmpty();
        this.library = library.stream().map(Library::folderOf).toList();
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
            Path place = Path.of(URI.create(placeOf(type.getName())));
            return Files.isRegularFile(place) ? add(place).add(Path.of(URI.create(TLC))) : addClasses(type);
        }

        /** A user's class path may bring any code and any module, so with it no value equals another. */
        String value() {
            return System.getenv().getOrDefault("QUORATE_CLASSPATH", "").isEmpty()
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
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.getFileName().toString().matches("Trace.*\\.(tla|cfg)"))
                        .sorted()
                        .forEach(file -> {
                            growing.addModules(file);
                            // A generated trace spec is in no file. For TraceAbd.cfg, it extends Abd.tla.
                            String spec = file.getFileName().toString().replaceAll("^Trace|\\.(tla|cfg)$", "");
                            library.stream()
                                    .map(place -> place.resolve(spec + ".tla"))
                                    .filter(Files::exists)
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
                return Files.exists(file) ? hash(Files.readAllBytes(file)) : "none";
            } catch (IOException e) {
                throw new UncheckedIOException(file + ": cannot read the file", e);
            }
        });
    }

    private String modules(Path root) {
        Map<String, Path> visible = visibleFrom(root);
        Map<String, String> found = new TreeMap<>();
        Deque<Path> todo = new ArrayDeque<>(List.of(root));
        while (!todo.isEmpty()) {
            Path next = todo.pop();
            if (Files.isReadable(next)) {
                Module module = modules.computeIfAbsent(next, this::moduleOf);
                if (found.put(next.getFileName().toString(), module.hash()) == null) {
                    visible.keySet().stream()
                            .filter(module.words()::contains)
                            .map(visible::get)
                            .forEach(todo::push);
                }
            }
        }
        return root.getFileName() + " " + found + "\n";
    }

    /** The file for each name of a module. As in TLC, that depends on the root, and not on the module that uses the name. */
    private Map<String, Path> visibleFrom(Path root) {
        Map<String, Path> visible = new HashMap<>();
        Stream.concat(Stream.of(root.getParent()), library.stream())
                .forEach(folder -> namesIn(folder, ".tla")
                        .forEach(name -> visible.computeIfAbsent(name, first -> folder.resolve(name + ".tla"))));
        return visible;
    }

    private Module moduleOf(Path file) {
        Set<String> words = WORD.matcher(ModelFile.readModule(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        boolean isPure = Collections.disjoint(words, IMPURE) && !hasJavaCode(file);
        return new Module(isPure ? hashOf(file) : UUID.randomUUID().toString(), words);
    }

    /**
     * Whether Java code may replace operators of a module, or of one that it uses. Such code can depend on anything. TLC
     * looks for a class with the name of a module beside the modules, and on the class path.
     */
    private boolean hasJavaCode(Path module) {
        boolean isBeside = Stream.concat(Stream.of(module.getParent()), library.stream())
                .anyMatch(folder -> !namesIn(folder, ".class").isEmpty());
        String name = module.getFileName().toString().replaceFirst("\\.tla$", "");
        ClassLoader classPath = ContentHash.class.getClassLoader();
        return isBeside
                || hasOverrides
                || classPath.getResource("tlc2/module/" + name + ".class") != null
                || Stream.concat(Stream.of(name), STANDARD.stream())
                        .anyMatch(each -> classPath.getResource(each + ".class") != null);
    }

    private static List<Long> stampOf(Path file) {
        return List.of(file.toFile().lastModified(), file.toFile().length());
    }

    private Set<String> namesIn(Path folder, String suffix) {
        return folders.computeIfAbsent(folder + " " + suffix, each -> {
            try (Stream<Path> files = Files.list(folder)) {
                return files.map(file -> file.getFileName().toString())
                        .filter(name -> name.endsWith(suffix))
                        .map(name -> name.substring(0, name.length() - suffix.length()))
                        .collect(Collectors.toCollection(TreeSet::new));
            } catch (IOException e) {
                throw new UncheckedIOException(folder + ": cannot list the folder", e);
            }
        });
    }

    /**
     * The hash of TLC's jar. Its classes need no hashes of their own. Classes of this project that live in TLC's
     * packages get one.
     */
    private String tlc() {
        return hashOf(Path.of(URI.create(TLC)));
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

    /** The URL of the jar or the folder that contains a class. */
    private static String placeOf(String name) {
        String file = "/" + name.replace('.', '/') + ".class";
        return ContentHash.class
                .getResource(file)
                .toString()
                .replaceFirst("^jar:", "")
                .replaceFirst("!?" + Pattern.quote(file) + "$", "");
    }

    private static Code codeOf(String name) {
        URL file = ContentHash.class.getResource("/" + name + ".class");
        if (file == null || file.toString().contains(TLC)) {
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

    private static String hash(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
