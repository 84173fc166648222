package dev.quorate.checker.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What specs need besides their own folder. It is written in a file {@code quorate.yaml}:
 *
 * <pre>{@code
 * library:
 *   - lib/CommunityModules.jar
 * properties:
 *   tlc2.tool.impl.Tool.cdot: true
 * }</pre>
 *
 * @param library the folders and jars with more modules
 * @param properties the properties of the JVM in which TLC runs
 */
public record Project(List<Path> library, Map<String, String> properties) {
    static final List<String> FILES = List.of("quorate.yaml", "quorate.yml");
    private static final List<String> KEYS = List.of("library", "properties");

    /**
     * The names that TLC and the JVM read. With some of them, TLC leaves out states or stops early, and yet reports no
     * error. Others load classes, write files or open ports.
     */
    private static final Pattern RESERVED = Pattern.compile("(tlc2|tla2sany|pcal|util|result|quorate|TLA|TLC"
            + "|java|javax|jdk|sun|com\\.sun|user|os|file|line|path|native|std(in|out|err))[._-].*");

    private static final Set<String> HARMLESS = Set.of(
            "file.encoding",
            "tlc2.TLC.ide",
            ModuleFiles.INDEX_CLASS,
            "tlc2.tool.fp.FPSet.impl",
            "tlc2.tool.impl.Tool.cdot",
            "tlc2.tool.queue.IStateQueue",
            "tlc2.value.Values.width");

    /**
     * Reads the nearest {@code quorate.yaml} in a folder or above it. The search ends at the root of a Git repository,
     * because a file further up may be somebody else's.
     *
     * @return an empty project if there is no such file
     * @throws BadInputException if the file is invalid, or belongs neither to this user nor to the owner of the folder
     */
    public static Project around(Path folder) {
        return fileAround(folder)
                .map(file -> read(trusted(file, folder, "Put your own quorate.yaml beside the specs; it may be empty")))
                .orElse(new Project(List.of(), Map.of()));
    }

    /** The file that {@link #around} reads. */
    public static Optional<Path> fileAround(Path folder) {
        for (Path at = real(folder); at != null; at = at.getParent()) {
            List<Path> found = FILES.stream()
                    .map(at::resolve)
                    .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                    .toList();
            expect(found.size() < 2, at + " has both " + String.join(" and ", FILES) + "; keep one");
            if (!found.isEmpty()) {
                return Optional.of(found.getFirst());
            } else if (Files.exists(at.resolve(".git"))) {
                break;
            }
        }
        return Optional.empty();
    }

    /** A folder must have the same settings, however somebody gets there. */
    static Path real(Path folder) {
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            return folder.toAbsolutePath().normalize();
        }
    }

    /** A library can run code. Whoever owns the specs can do that anyway, but not whoever may write to a folder above them. */
    static Path trusted(Path file, Path folder, String wayOut) {
        try {
            List<String> trusted = List.of(
                    System.getProperty("user.name"), Files.getOwner(folder).getName());
            for (UserPrincipal owner : List.of(Files.getOwner(file, LinkOption.NOFOLLOW_LINKS), Files.getOwner(file))) {
                expect(
                        trusted.contains(owner.getName()),
                        "%s belongs to another user, %s, and could run code. %s"
                                .formatted(file, owner.getName(), wayOut));
            }
            return file;
        } catch (IOException e) {
            throw new BadInputException(file + ": cannot read this file", e);
        }
    }

    private static Project read(Path file) {
        JsonNode root = Mappers.yaml(file);
        expect(root.isObject() || isAbsent(root), file + ": expected the keys library and properties");
        root.fieldNames()
                .forEachRemaining(key -> expect(
                        KEYS.contains(key),
                        file + ": unknown key " + key + "; expected library or properties" + Similar.to(key, KEYS)));
        return new Project(library(file, root.path("library")), properties(file, root.path("properties")));
    }

    private static List<Path> library(Path file, JsonNode list) {
        String problem = file + ": library: expected a list of folders and jars";
        expect(list.isArray() || list.isTextual() || isAbsent(list), problem);
        List<Path> library = new ArrayList<>();
        for (JsonNode entry : list.isTextual() ? List.of(list) : list) {
            expect(entry.isTextual(), problem);
            try {
                library.add(Library.checked(file + ": library", file.resolveSibling(entry.asText())));
            } catch (InvalidPathException e) {
                throw new BadInputException(problem, e);
            }
        }
        return library;
    }

    private static Map<String, String> properties(Path file, JsonNode map) {
        expect(map.isObject() || isAbsent(map), file + ": properties: expected lines of the form  NAME: VALUE");
        Map<String, String> properties = new TreeMap<>();
        map.fieldNames().forEachRemaining(name -> {
            JsonNode value = map.get(name);
            // YAML would turn 1.10 into 1.1.
            expect(
                    value.isTextual() || value.isBoolean() || value.isIntegralNumber(),
                    file + ": properties: " + name + ": expected a value in quotes");
            properties.put(name, value.asText());
        });
        return checked(file + ": properties: ", properties);
    }

    /**
     * Checks properties that a user has given.
     *
     * @param source begins the message, before the name
     * @throws BadInputException if one of them could make a check unsound, or would change the JVM itself
     */
    public static Map<String, String> checked(String source, Map<String, String> properties) {
        properties.forEach((name, value) -> {
            expect(name.matches("[\\w.$-]+") && value.indexOf(0) < 0, source + name + ": not a valid property");
            expect(
                    isAllowed(name),
                    source + name + " is not allowed. Of the properties of TLC and the JVM, only these cannot spoil a"
                            + " check: "
                            + String.join(", ", HARMLESS.stream().sorted().toList()));
        });
        return properties;
    }

    public static boolean isAllowed(String property) {
        return HARMLESS.contains(property) || !RESERVED.matcher(property).matches();
    }

    /**
     * Makes sure that properties are not ignored where a spec is evaluated without them.
     *
     * @throws BadInputException if this JVM was not started with them
     */
    public static void requireInThisJvm(Map<String, String> properties) {
        properties.forEach((name, value) -> expect(
                value.equals(System.getProperty(name)),
                "cannot set the property %s, because the spec is evaluated inside this JVM here. Start the JVM with it, as with  JAVA_TOOL_OPTIONS=-D%s=%s"
                        .formatted(name, name, value)));
    }

    /**
     * The library for reading a module in this JVM: the given entries, then those of its project.
     *
     * @throws BadInputException if the project is invalid, or has properties that this JVM lacks
     */
    public static List<Path> libraryInThisJvm(Path module, List<Path> given) {
        Project project = around(module.toAbsolutePath().getParent());
        requireInThisJvm(project.properties);
        return Library.withLinked(project.under(given, Map.of()).library);
    }

    /** This project with a library and properties that take precedence, such as those of the command line. */
    public Project under(List<Path> first, Map<String, String> given) {
        List<Path> entries = new ArrayList<>(first);
        library.stream().filter(entry -> !first.contains(entry)).forEach(entries::add);
        Map<String, String> all = new TreeMap<>(properties);
        all.putAll(given);
        return new Project(entries, all);
    }

    private static boolean isAbsent(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }

    private static void expect(boolean condition, String problem) {
        if (!condition) {
            throw new BadInputException(problem);
        }
    }
}
