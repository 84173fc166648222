package dev.quorate.checker.source;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.verdict.Escaped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The modules of a spec, prepared so that every version of TLC can read them. The author's files are never changed: TLC
 * gets copies.
 *
 * <ul>
 *   <li>A module that follows another one in a file gets a file of its own.
 *   <li>Unicode symbols are written in ASCII, and a PlusCal algorithm without a translation is translated.
 *   <li>If a library of theorems is missing, all proofs are removed, and an empty module takes its place. TLC ignores
 *       proofs. TLA+ lets no name hide another, so a model that needs a definition of that library does not parse.
 * </ul>
 */
public final class ModuleTexts {
    /** The libraries of theorems for TLAPS, with the standard modules that they bring in. None has an assumption. */
    private static final Map<String, String> THEOREMS = Map.of(
            "BagsTheorems", "Bags",
            "FiniteSetTheorems", "FiniteSets, Integers",
            "FunctionTheorems", "FiniteSets, Integers",
            "NaturalsInduction", "Integers",
            "SequenceTheorems", "Sequences",
            "WellFoundedInduction", "Integers");

    private static final Pattern UNKNOWN = Pattern.compile("Unknown operator|Couldn't resolve|not defined");

    /** The initial value of a variable for which a PlusCal algorithm gives none. */
    private static final String UNDEFINED = "defaultInitValue";

    private static final Pattern TERMINATION = Pattern.compile("PlusCal\\s+options\\s*\\([^)]*\\btermination\\b");

    private final ModuleFiles files;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> absent = new HashSet<>();
    private final Map<String, ModuleText> modules = new LinkedHashMap<>();

    /** The modules that follow the first one in their file. */
    private final Map<String, ModuleText> following = new HashMap<>();

    private final Set<String> followingTwice = new HashSet<>();

    /** The text that takes the place of each missing library of theorems. */
    private final Map<String, String> empty = new TreeMap<>();

    private final List<String> stale = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** The modules for the bundled TLC. */
    public ModuleTexts(Path root, List<Path> library) {
        this(root, library, List.of());
    }

    /**
     * Reads a module and those that it uses. TLC will report a module that is missing.
     *
     * @param library the folders and jars in which modules are looked up
     * @param jars those of {@code --tla2tools}. The first one translates PlusCal
     * @throws BadInputException if a file cannot be read, or if a PlusCal algorithm has an error
     */
    public ModuleTexts(Path root, List<Path> library, List<Path> jars) {
        files = new ModuleFiles(root, library);
        add(files.rootName());
        following.forEach((name, module) -> {
            boolean isDraft = module.file.endsWith(name + ".tla");
            if (!isDraft
                    && seen.contains(name)
                    && (followingTwice.contains(name)
                            || files.find(name).isPresent()
                            || ModuleFiles.bundled(name).isPresent())) {
                throw new BadInputException(
                        "%s: after its end follows a module %s, and there is another one of that name; rename it"
                                .formatted(module.file.getFileName(), name));
            }
        });
        for (ModuleText module : modules.values()) {
            module.translate(jars.stream().findFirst()).ifPresent(difference -> report(module, difference));
            module.error().ifPresent(error -> warnings.add("warning: " + error));
        }
        if (!empty.isEmpty()) {
            removeProofs();
        }
    }

    /** Removes all proofs, and the theorems that no definition refers to. */
    private void removeProofs() {
        Map<ModuleText, List<Syntax.Unit>> units = new HashMap<>();
        modules.values().forEach(module -> units.put(module, module.units()));
        Set<String> used = units.values().stream()
                .flatMap(List::stream)
                .filter(unit -> unit.kind() == Syntax.Kind.SPEC)
                .flatMap(unit -> unit.tokens().stream())
                .collect(Collectors.toSet());
        units.forEach((module, all) -> module.remove(all.stream()
                .filter(unit -> unit.kind() == Syntax.Kind.PROOF
                        || (unit.kind() == Syntax.Kind.THEOREM && !used.contains(unit.name())))
                .toList()));
    }

    private void add(String name) {
        if (!seen.add(name)) {
            return;
        }
        Optional<Path> file = files.find(name);
        if (file.isPresent()) {
            List<ModuleText> inFile = ModuleText.in(file.get());
            inFile.stream().skip(1).forEach(module -> {
                if (following.putIfAbsent(module.name, module) != null) {
                    followingTwice.add(module.name);
                }
            });
            inFile.stream().limit(1).forEach(module -> add(name, module));
        } else if (ModuleFiles.bundled(name).isEmpty()) {
            addWithoutFile(name);
        }
    }

    private void addWithoutFile(String name) {
        if (following.containsKey(name)) {
            add(name, following.get(name));
        } else if (THEOREMS.containsKey(name)) {
            empty.put(name, "---- MODULE %s ----\nEXTENDS %s\n====\n".formatted(name, THEOREMS.get(name)));
        } else if (modules.values().stream().noneMatch(module -> module.contains(name))) {
            absent.add(name);
        }
    }

    private void add(String name, ModuleText module) {
        modules.put(name, module);
        module.imports.forEach(this::add);
    }

    private void report(ModuleText module, PlusCal.Difference difference) {
        String what = module.file.getFileName() + ": " + difference.what();
        if (difference.isStale()) {
            stale.add("""
                    %s. Translate it again, with  java -cp tla2tools.jar pcal.trans -nocfg %s
                    or delete the lines between BEGIN TRANSLATION and END TRANSLATION; Quorate then translates it in memory.
                    If it needs an option such as -wf, add the comment  PlusCal options (-wf)
                    If you have edited the translation on purpose, begin it with  \\* BEGIN TRANSLATION %s""".formatted(what, Escaped.shell(module.file), PlusCal.UNCHECKED));
        } else {
            warnings.add("warning: " + what);
        }
    }

    /** Says which translation is not that of its PlusCal algorithm, and what to do. Such a spec must not be checked. */
    public Optional<String> stale() {
        return stale.stream().findFirst();
    }

    /** The differences between an algorithm and its translation that may be intended. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** An error in what looks like an algorithm. If TLC rejects the spec, this is why. If not, it was only a comment. */
    public Optional<String> algorithmError() {
        return modules.values().stream()
                .flatMap(module -> module.error().stream())
                .findFirst();
    }

    /** Whether a file has further modules after its first. */
    public boolean hasFollowing() {
        return !following.isEmpty();
    }

    /** Whether this spec includes the root module of another, and has the same text for all modules of that one. */
    public boolean includes(ModuleTexts other) {
        Set<String> included = new HashSet<>();
        include(files.rootName(), included);
        return included.contains(other.files.rootName())
                && other.modules.entrySet().stream()
                        .allMatch(theirs -> modules.containsKey(theirs.getKey())
                                && modules.get(theirs.getKey()).isWrittenLike(theirs.getValue()));
    }

    private void include(String name, Set<String> included) {
        if (modules.containsKey(name) && included.add(name)) {
            modules.get(name).included().forEach(next -> include(next, included));
        }
    }

    /** A module that is in one of the user's files, and not in a jar. */
    public Optional<ModuleText> own(String name) {
        return Optional.ofNullable(modules.get(name))
                .filter(module -> files.entries().stream().anyMatch(folder -> isIn(module, folder)));
    }

    public boolean isBesideRoot(ModuleText module) {
        return isIn(module, files.home());
    }

    private static boolean isIn(ModuleText module, Path folder) {
        return module.file
                .toAbsolutePath()
                .normalize()
                .getParent()
                .equals(folder.toAbsolutePath().normalize());
    }

    /** Says which module is in none of the user's files, nor in the bundled TLC. */
    public Optional<String> missing() {
        return modules.values().stream()
                .flatMap(module -> module.imports.stream()
                        .filter(absent::contains)
                        .map(name -> ParserMessages.missing(name, module.name)))
                .findFirst();
    }

    /** A message of TLC about these modules, in the terms of the author's files. */
    public String explained(String message) {
        String located = message;
        for (ModuleText module : modules.values()) {
            located = module.located(located);
        }
        return empty.isEmpty() || !UNKNOWN.matcher(message).find()
                ? located
                : "%s\nIt may come from %s, which is missing; %s"
                        .formatted(located, String.join(" or ", empty.keySet()), ParserMessages.GET_TLAPS);
    }

    /**
     * The text of each module that is not bundled, by name.
     *
     * @throws BadInputException if a translation is stale
     */
    public Map<String, String> all() {
        if (!stale.isEmpty()) {
            throw new BadInputException(stale.get(0));
        }
        Map<String, String> texts = new HashMap<>(empty);
        modules.forEach((name, module) -> texts.put(name, module.text()));
        return texts;
    }

    /**
     * Writes the modules that TLC cannot read from the author's files.
     *
     * @throws BadInputException if a translation is stale
     */
    public void write(Path folder) throws IOException {
        for (Map.Entry<String, String> text : all().entrySet()) {
            ModuleText module = modules.get(text.getKey());
            if (module == null || module.isChanged() || module.equals(following.get(text.getKey()))) {
                Files.writeString(folder.resolve(text.getKey() + ".tla"), text.getValue());
            }
        }
    }

    /** The text of a configuration, with the line that the PlusCal translator would have added. */
    public String completed(String configuration) {
        return modules.values().stream().noneMatch(module -> module.gained(UNDEFINED))
                        || ModelFile.code(configuration).contains(UNDEFINED)
                ? configuration
                : "%s\nCONSTANT %s = %s\n".formatted(configuration, UNDEFINED, UNDEFINED);
    }

    /** Whether an algorithm has the option with which the translator adds {@code PROPERTY Termination} to a configuration. */
    public boolean asksForTermination() {
        return modules.values().stream()
                .anyMatch(module -> TERMINATION.matcher(module.text()).find());
    }
}
