package dev.quorate.checker.folder;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Tags;
import dev.quorate.checker.model.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the TLC configuration files that a user means, and the module of each. */
public final class SpecFolder {
    private static final Pattern SECTION =
            Pattern.compile("\\b(" + String.join("|", ModelFile.KEYWORDS) + ")\\s+[^\\s=:]|\\\\\\* *@");

    private static final Pattern EMBEDDED = Pattern.compile("---- *CONFIG \\w+ *----");

    /** The models of a module may be in its folder, or up to two folders below it. */
    private static final int DEPTH_OF_MODULE = 3;

    private SpecFolder() {}

    /**
     * A configuration file.
     *
     * @param name its path below the folder that the user has named
     * @param file its absolute path
     */
    public record Configuration(String name, Path file) {
        /** The module that the tag {@code @module} names, or else the one whose name fits. It may not exist. */
        public Optional<Path> module() {
            return Tags.ofPlain(file)
                    .get("module")
                    .map(given -> Files.exists(file.resolveSibling(given + ".tla")) ? given : "../" + given)
                    .map(given -> file.resolveSibling(given + ".tla").normalize())
                    .or(() -> moduleOf(file));
        }

        /** If the file cannot be read, its name decides. */
        boolean belongsTo(Path module) {
            Optional<Path> named;
            try {
                named = module();
            } catch (BadInputException unreadable) {
                named = moduleOf(file);
            }
            return named.filter(own -> Files.exists(own) && Catalog.isSame(own, module))
                    .isPresent();
        }

        private boolean mentions(String word) {
            return module().filter(own -> new ModuleFiles(own, List.of()).mentions(word))
                    .isPresent();
        }

        /** If its module is unclear, it counts for every module. Then it is refused, and not dropped in silence. */
        boolean mayBelongTo(Path module) {
            try {
                return belongsTo(module) || (module().filter(Files::exists).isEmpty() && isForTlc(file));
            } catch (BadInputException unreadable) {
                return true;
            }
        }
    }

    /**
     * Finds configuration files.
     *
     * @param given folders with those below them, configuration files, and modules, which stand for their configurations
     * @throws BadInputException if one of them has no configuration file
     */
    public static List<Configuration> read(List<Path> given) {
        Map<Path, Configuration> found = new LinkedHashMap<>();
        for (Path path : given) {
            meantBy(path).forEach(each -> found.putIfAbsent(each.file(), each));
        }
        return List.copyOf(found.values());
    }

    /** The configurations that may be those of a module. Its path is absolute. */
    public static List<Configuration> of(Path module) {
        return near(module).filter(each -> each.mayBelongTo(module)).toList();
    }

    private static Stream<Configuration> near(Path module) {
        return inFolder(module.getParent(), Folders.readableFiles(module.getParent(), DEPTH_OF_MODULE)).stream();
    }

    /** Whether there is a module or a configuration in a folder or below it. */
    public static boolean hasSpecs(Path folder) {
        return Files.isDirectory(folder)
                && !Folders.isOwn(folder)
                && Files.isReadable(folder)
                && Folders.readableFiles(folder, Integer.MAX_VALUE)
                        .anyMatch(file -> isModule(file) || (name(file).endsWith(".cfg") && isForTlc(file)));
    }

    /** The hidden folders with specs below these folders. */
    static Stream<Path> hidden(List<Path> given) {
        return given.stream()
                .filter(Files::isDirectory)
                .flatMap(Folders::files)
                .filter(file -> Folders.isHidden(file) && hasSpecs(file));
    }

    /** The official TLC allows a configuration in the text of a module. Says for each such module what stays unchecked. */
    public static Map<Path, String> embedded(List<Path> given) {
        return given.stream()
                .map(Library::absolute)
                .flatMap(path -> Files.isDirectory(path) ? Folders.files(path) : Stream.of(path))
                .filter(file -> isModule(file) && Files.isRegularFile(file) && Files.isReadable(file))
                .filter(file -> hasOwnConfiguration(TextFile.readLeniently(file)))
                .distinct()
                .collect(Collectors.toMap(Folders::relative, _ -> "its CONFIG; move that into a .cfg file"));
    }

    /** After a violation, the official TLC leaves a module with a configuration that only replays it. */
    private static boolean hasOwnConfiguration(String module) {
        return EMBEDDED.matcher(module).find() && !module.contains("_TETrace");
    }

    /** The TLA+ Toolbox copies a spec's modules to {@code Spec.toolbox/Model_1} whenever it runs that model. It writes MC itself. */
    static boolean hasOldCopy(Path model) {
        return String.valueOf(model.getParent()).endsWith(".toolbox")
                && modulesIn(model).stream().anyMatch(copy -> {
                    Path original = model.getParent().resolveSibling(name(copy));
                    return !stem(copy).equals("MC")
                            && Files.isReadable(original)
                            && !code(original).equals(code(copy));
                });
    }

    /** The Toolbox notes the time of each change in a comment. A PlusCal algorithm is in a comment, too. */
    private static List<String> code(Path module) {
        String text = TextFile.readLeniently(module);
        boolean hasAlgorithm = text.contains("--algorithm") || text.contains("--fair");
        return (hasAlgorithm ? text.replaceAll("\\\\\\*.*", "") : ModelFile.withoutComments(text))
                .lines()
                .map(String::stripTrailing)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** The configurations near these modules whose own module names one of them: it may be a copy, or extend it. */
    public static Stream<Configuration> related(List<Path> given) {
        return given.stream()
                .map(Library::absolute)
                .filter(path -> isModule(path) && !Files.isDirectory(path))
                .flatMap(path -> near(path).filter(each -> !each.mayBelongTo(path) && each.mentions(stem(path))));
    }

    private static List<Configuration> meantBy(Path given) {
        Path path = Library.absolute(given);
        if (!Files.exists(path)) {
            throw new BadInputException(given + ": there is no such file");
        } else if (Files.isDirectory(path)) {
            List<Configuration> found = inFolder(path, Folders.files(path));
            if (found.isEmpty()) {
                throw new BadInputException(
                        given + ": no TLA+ models here; expected modules such as Clock.tla, and for each"
                                + " model a TLC configuration such as Clock.cfg");
            }
            return found;
        } else if (name(path).endsWith(".cfg")) {
            return List.of(new Configuration(name(path), path));
        } else if (!isModule(path)) {
            throw new BadInputException(given + ": expected a module (.tla), a configuration (.cfg) or a folder");
        }
        List<Configuration> beside = near(path).toList();
        if (beside.stream().noneMatch(each -> each.belongsTo(path))) {
            String others = beside.stream().map(Configuration::name).collect(Collectors.joining(", "));
            throw new BadInputException("%s: this module has no configuration; write %s.cfg beside it%s"
                    .formatted(
                            given, stem(path), others.isEmpty() ? "" : ", or name one for another module: " + others));
        }
        return beside.stream().filter(each -> each.mayBelongTo(path)).toList();
    }

    private static List<Configuration> inFolder(Path root, Stream<Path> all) {
        List<Path> files = all.toList();
        Set<Path> withModules =
                files.stream().filter(SpecFolder::isModule).map(Path::getParent).collect(Collectors.toSet());
        return files.stream()
                .filter(file -> name(file).matches("(?is).*\\.cfg"))
                .filter(file ->
                        withModules.contains(file.getParent()) || moduleOf(file).isPresent() || isForTlc(file))
                .map(file -> new Configuration(root.relativize(file).toString().replace(File.separatorChar, '/'), file))
                .sorted(Comparator.comparing(Configuration::name))
                .toList();
    }

    /** Other programs have files such as {@code setup.cfg}, too. */
    private static boolean isForTlc(Path file) {
        try {
            return Files.isRegularFile(file)
                    && SECTION.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException e) {
            // If it is to be checked, the error shows then.
            return true;
        }
    }

    /**
     * The module whose name fits, or else the only one. A folder without modules uses those of the folder above. If a name
     * above fits better than those beside it, nobody can know which is meant.
     */
    static Optional<Path> moduleOf(Path configuration) {
        List<Path> beside = modulesIn(configuration.getParent());
        Optional<Path> above = byName(
                configuration, modulesIn(configuration.resolveSibling("..").normalize()));
        if (beside.isEmpty()) {
            return above;
        }
        int rival = above.map(module -> name(module).length()).orElse(0);
        return byName(configuration, beside)
                .filter(module -> name(module).length() >= rival)
                .or(() -> beside.size() == 1 && above.isEmpty() ? Optional.of(beside.get(0)) : Optional.empty());
    }

    private static List<Path> modulesIn(Path folder) {
        return Files.isReadable(folder)
                ? Catalog.list(folder).stream()
                        .filter(file -> isModule(file)
                                && !Folders.isHidden(file)
                                && !name(file).contains("_TTrace_"))
                        .toList()
                : List.of();
    }

    /**
     * The module whose name is the longest beginning of the configuration's name: {@code MCPaxos} for
     * {@code MCPaxos_small.cfg}. If no module fits, a leading {@code MC} does not count, unless there are
     * modules that begin with the whole name.
     */
    private static Optional<Path> byName(Path configuration, List<Path> modules) {
        String whole = name(configuration).replaceFirst("\\.cfg$", "");
        boolean hasVariants = modules.stream().anyMatch(module -> stem(module).startsWith(whole));
        return Stream.of(whole, hasVariants ? whole : whole.replaceFirst("^MC_?", ""))
                .flatMap(name -> modules.stream()
                        .filter(module -> name.startsWith(stem(module)))
                        .max(Comparator.comparingInt(module -> name(module).length()))
                        .stream())
                .findFirst();
    }

    private static boolean isModule(Path file) {
        return name(file).endsWith(".tla");
    }

    private static String stem(Path module) {
        return name(module).replaceFirst("\\.tla$", "");
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }
}
