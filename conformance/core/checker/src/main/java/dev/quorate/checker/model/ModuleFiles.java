package dev.quorate.checker.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which files make up a spec: its modules, and the Java classes that override their operators. The parser, the
 * engine, TLC's process, Spark and the cache all ask this class, so they cannot disagree.
 *
 * <p>A module is looked up in the {@linkplain #entries entries}, then among TLC's standard modules, then on the class path. But
 * a library cannot hide a standard module that TLC implements in Java. TLAPS has a {@code Bags.tla} of its own, which
 * brings in names that specs often define themselves.
 */
public final class ModuleFiles {
    private static final String STANDARD = "/tla2sany/StandardModules/";

    /** Modules of ours that give way to all others. */
    private static final String SPARE = "/dev/quorate/checker/tlc/";

    /** Standard modules use these, so a spec may depend on them without naming them. */
    private static final List<String> IMPLIED =
            List.of("Naturals", "Integers", "Reals", "Sequences", "FiniteSets", "Bags", "TLC", "Strings");

    /** The class that lists overrides. For an official TLC, a property of the same name can choose other classes. */
    public static final String INDEX_CLASS = "tlc2.overrides.TLCOverrides";

    static final String INDEX = "tlc2/overrides/TLCOverrides.class";

    /** A checkout of the CommunityModules has this file beside its modules. */
    public static final String COMMUNITY_SOURCE = "tlc2/overrides/IOUtils.java";

    /** The entries of the class path with such a class, but for ours, which only serves our own logs. */
    private static final List<Path> FOREIGN_INDEXES = ModuleFiles.class
            .getClassLoader()
            .resources(INDEX)
            .map(url -> entryOf(url, INDEX))
            .filter(entry -> !Library.has(entry, "dev/quorate/"))
            .toList();

    private static final Pattern IMPORT =
            Pattern.compile("(?=[EI])\\b(?:EXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*+)|INSTANCE\\s+(\\w+))");
    private static final Pattern HEADER = Pattern.compile("----\\s*MODULE");
    private static final Pattern WORD = Pattern.compile("\\w+");

    /** The last text that a file of each name had. Hundreds of models share their modules. */
    private static final Map<Path, Text> TEXTS = new ConcurrentHashMap<>();

    /** Most files are in none of the many jars, and it takes long to find that out. */
    private static final Map<String, Optional<URL>> RESOURCES = new ConcurrentHashMap<>();

    private final Path root;
    private final List<Path> entries;

    /** The file of each module that the spec may use; null until somebody asks. */
    private Map<String, Optional<Path>> used;

    private final List<Text> texts = new ArrayList<>();

    /** What a file says. Comments count only if a PlusCal algorithm may be among them. */
    private record Text(String whole, List<String> imports, Set<String> words) {
        static Text of(String whole) {
            String code = HEADER.matcher(whole)
                    .results()
                    .map(header -> ModelFile.withoutComments(whole.substring(header.start())))
                    .collect(Collectors.joining("\n"));
            boolean hasAlgorithm = whole.contains("--algorithm") || whole.contains("--fair");
            String read = hasAlgorithm || code.isEmpty() ? code + "\n" + whole : code;
            return new Text(
                    whole,
                    importsIn(read),
                    WORD.matcher(read).results().map(MatchResult::group).collect(Collectors.toSet()));
        }
    }

    /**
     * The files of the spec with this root module.
     *
     * @param library folders and jars, such as those of a {@link Project}
     */
    public ModuleFiles(Path root, List<Path> library) {
        this.root = root.toAbsolutePath();
        entries = Stream.concat(
                        Stream.of(home(), Catalog.folderOf(root)),
                        library.stream().map(Path::toAbsolutePath))
                .distinct()
                .toList();
    }

    /** The names after EXTENDS and INSTANCE in a text. */
    public static List<String> importsIn(String code) {
        return IMPORT.matcher(code)
                .results()
                .flatMap(found ->
                        Stream.of(found.group(found.group(1) == null ? 2 : 1).split("\\s*,\\s*", -1)))
                .toList();
    }

    /** The name of the root module. */
    public String rootName() {
        return root.getFileName().toString().replaceFirst("\\.tla$", "");
    }

    /** The folder of the root module. */
    public Path home() {
        return root.getParent();
    }

    /** The folder of the root module; the one above, if that is called {@code models}; and the library. */
    public List<Path> entries() {
        return entries;
    }

    /** The file of a module; empty if it is {@linkplain #bundled bundled} or missing. */
    public Optional<Path> find(String module) {
        String file = module + ".tla";
        boolean isStandard = resource(STANDARD + file).isPresent();
        return (isStandard && isInTlc(module) ? Stream.of(home()) : entries.stream())
                .map(entry -> Library.folderOf(entry).resolve(file))
                .filter(Files::exists)
                .findFirst()
                .map(found -> isAbove(found.getParent()) ? trusted(found) : found)
                .or(() -> isStandard
                        ? Optional.empty()
                        : onClassPath(file).map(entry -> Library.folderOf(entry).resolve(file)));
    }

    /** A module that comes with TLC or with Quorate. */
    public static Optional<URL> bundled(String module) {
        return resource(STANDARD + module + ".tla").or(() -> resource(SPARE + module + ".tla"));
    }

    /** The files of all modules that the spec may use, but for the bundled ones. */
    public List<Path> all() {
        return used().values().stream().flatMap(Optional::stream).toList();
    }

    /** Whether a word is in one of these files. */
    public boolean mentions(String word) {
        used();
        return texts.stream().anyMatch(text -> text.words.contains(word));
    }

    /** All words that these files mention. */
    Set<String> words() {
        used();
        return texts.stream().flatMap(text -> text.words.stream()).collect(Collectors.toSet());
    }

    /** The folders and jars with a class that overrides operators of this spec. Such code can depend on anything. */
    public List<Path> overrides() {
        Stream<Path> byName = used().keySet().stream()
                .flatMap(module -> isInTlc(module) ? Stream.of(module) : Stream.of(module, "tlc2/module/" + module))
                .flatMap(type -> entriesWith(type + ".class"));
        List<Path> all = Stream.concat(indexes().stream(), byName).distinct().toList();
        all.stream()
                .filter(this::isAbove)
                .flatMap(above -> Catalog.list(above).stream())
                .filter(file -> file.toString().endsWith(".class") || file.endsWith("tlc2"))
                .forEach(this::trusted);
        return all;
    }

    /** Whether this is the folder above {@code models}. The user has not chosen it, and others may write to it. */
    private boolean isAbove(Path folder) {
        return !home().equals(folder) && Catalog.folderOf(root).equals(folder);
    }

    private Path trusted(Path file) {
        return Project.trusted(file, home(), "Move the models elsewhere");
    }

    /** The folders and jars that list their overrides in a class {@code TLCOverrides}. TLC loads only the first. */
    public List<Path> indexes() {
        return entriesWithCode()
                .filter(entry -> Library.has(entry, INDEX) && fitsBundledTlc(entry))
                .toList();
    }

    private Stream<Path> entriesWithCode() {
        return Stream.concat(entries.stream(), FOREIGN_INDEXES.stream()).distinct();
    }

    /**
     * Like {@link #indexes}, for an official TLC with these jars. There, the CommunityModules' class competes with the
     * spec's own.
     */
    public List<Path> indexesAfter(List<Path> jars) {
        List<Path> own = Stream.concat(
                        indexes().stream(), jars.stream().filter(jar -> Library.has(jar, INDEX) && fitsBundledTlc(jar)))
                .toList();
        return Stream.of(jars, entries, own)
                .flatMap(List::stream)
                .filter(entry -> !own.isEmpty() && Library.has(entry, INDEX))
                .map(ModuleFiles::real)
                .distinct()
                .toList();
    }

    /**
     * Where the classes are that the property {@link #INDEX_CLASS} lists.
     *
     * @throws BadInputException if one is neither in an entry nor on this class path. TLC would go on without it
     */
    public List<Path> withIndexes(String names, List<Path> classPath) {
        List<Path> found = new ArrayList<>();
        for (Path name : Library.split(names)) {
            String file = name.toString().replace('.', '/') + ".class";
            Path entry = Stream.concat(entries.stream(), classPath.stream())
                    .filter(each -> Library.has(each, file))
                    .findFirst()
                    .orElseThrow(() -> new BadInputException(INDEX_CLASS + ": cannot find the class " + name
                            + "; add its folder or jar with --library"));
            if (isAbove(entry)) {
                trusted(entry.resolve(file));
            }
            found.add(entry);
        }
        return found;
    }

    private static Path real(Path entry) {
        try {
            return entry.toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(entry + ": cannot read it", e);
        }
    }

    /** The entries with the Java code of the CommunityModules, which only an official TLC uses. */
    public List<Path> communityCode() {
        List<Path> all =
                entriesWithCode().filter(entry -> !fitsBundledTlc(entry)).toList();
        all.stream().filter(this::isAbove).forEach(above -> trusted(above.resolve("tlc2")));
        return all;
    }

    /**
     * The operators, sorted and such as {@code Graphs!SimplePath}, for which the spec comes with that code, compiled or as source.
     * For all others, TLC evaluates the definition.
     */
    public List<String> communityOperators() {
        List<Path> compiled = communityCode();
        // TLC takes only the first index, which may be the user's own.
        if (!compiled.isEmpty()
                && entriesWithCode().takeWhile(this::fitsBundledTlc).anyMatch(entry -> Library.has(entry, INDEX))) {
            return List.of();
        }
        Stream<String> names = compiled.isEmpty()
                ? entriesWith(COMMUNITY_SOURCE).limit(1).flatMap(CommunityClasses::ofSources)
                : CommunityClasses.ofClasses(compiled.get(0));
        return names.distinct().sorted().toList();
    }

    /** A text for {@link #COMMUNITY_SOURCE} that gives a copy of the spec these {@link #communityOperators}. */
    public static String communitySource(List<String> operators) {
        return operators.stream()
                .map(name -> name.split("!", 2))
                .map(parts -> "@TLAPlusOperator(identifier = \"%s\", module = \"%s\")\n".formatted(parts[1], parts[0]))
                .collect(Collectors.joining());
    }

    /**
     * Refuses a library that contains another TLC, or whose {@code TLCOverrides} may silently skip overrides. TLC would
     * then evaluate their placeholder definitions.
     */
    public void requireFitForBundledTlc() {
        // An index comes first on the class path, and so does what its manifest names.
        for (Path entry : Stream.concat(Library.withLinked(indexes()).stream(), overrides().stream())
                .toList()) {
            if (Library.has(entry, "tlc2/TLC.class")) {
                throw new BadInputException(entry + ": the library has this other TLC; choose it with --tla2tools");
            }
        }
        for (Path entry : indexes()) {
            if (CommunityClasses.hidesMissingClasses(entry, entriesWithCode().toList())) {
                throw new BadInputException(entry
                        + ": its class TLCOverrides or a helper seems to catch errors, and may leave out overrides that need a newer TLC."
                        + " Remove the catch, or choose an official TLC with --tla2tools");
            }
        }
    }

    /** What follows Quorate on the class path of the bundled TLC. An override may need classes from any entry. */
    public List<Path> classPath() {
        List<Path> overrides = overrides();
        return overrides.isEmpty()
                ? List.of()
                : entries.stream()
                        .filter(entry -> fitsBundledTlc(entry) || overrides.contains(entry))
                        .toList();
    }

    private Stream<Path> entriesWith(String file) {
        return Stream.concat(entries.stream().filter(entry -> Library.has(entry, file)), onClassPath(file).stream());
    }

    private boolean fitsBundledTlc(Path entry) {
        return !CommunityClasses.areAllIn(entry, List.copyOf(used().keySet()));
    }

    private synchronized Map<String, Optional<Path>> used() {
        if (used == null) {
            used = new LinkedHashMap<>();
            add(rootName());
            IMPLIED.forEach(this::add);
        }
        return used;
    }

    private void add(String module) {
        if (!used.containsKey(module)) {
            used.put(module, find(module));
            used.get(module)
                    .filter(Files::isReadable)
                    .map(ModuleFiles::textOf)
                    .or(() -> amongStandardModules(module))
                    .ifPresent(text -> {
                        texts.add(text);
                        text.imports.forEach(this::add);
                    });
        }
    }

    /** TLC's process also finds a module that an entry of its class path adds to the standard ones. */
    private Optional<Text> amongStandardModules(String module) {
        String file = STANDARD.substring(1) + module + ".tla";
        for (Path entry : entries) {
            try {
                if (bundled(module).isEmpty() && Library.has(entry, file)) {
                    return Optional.of(Text.of(new String(Library.read(entry, file), StandardCharsets.UTF_8)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(entry + ": cannot read " + file, e);
            }
        }
        return Optional.empty();
    }

    private static Text textOf(Path file) {
        String whole = TextFile.readLeniently(file);
        return TEXTS.compute(
                file.getFileName(),
                (name, known) -> known != null && known.whole.equals(whole) ? known : Text.of(whole));
    }

    private static boolean isInTlc(String module) {
        Optional<Path> entry = onClassPath("tlc2/module/" + module + ".class");
        return entry.isPresent() && entry.equals(onClassPath("tlc2/TLC.class"));
    }

    /** The first folder or jar on this JVM's class path that has a file. */
    public static Optional<Path> onClassPath(String file) {
        return resource("/" + file).map(url -> entryOf(url, file));
    }

    private static Path entryOf(URL resource, String file) {
        String url = resource.toString();
        return Path.of(URI.create(url.substring(0, url.length() - file.length()).replaceFirst("^jar:(.*)!/$", "$1")));
    }

    private static Optional<URL> resource(String name) {
        return RESOURCES.computeIfAbsent(name, any -> Optional.ofNullable(ModuleFiles.class.getResource(name)));
    }
}
