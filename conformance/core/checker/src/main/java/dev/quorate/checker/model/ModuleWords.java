package dev.quorate.checker.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Looks for names in a module and in the modules that it extends. Reads each module only once. */
public final class ModuleWords {
    private static final Pattern WORD = Pattern.compile("\\w+");

    private final List<Path> library;
    private final Map<Path, Words> known = new HashMap<>();

    /** The modules that those of a folder may extend, by name. */
    private final Map<Path, Map<String, Path>> folders = new HashMap<>();

    /**
     * The words in a module.
     *
     * @param uses the modules that may be extended, because their names are among the words
     */
    private record Words(Set<String> all, List<Path> uses) {}

    /** Also reads modules from these folders and jars. */
    public ModuleWords(List<Path> library) {
        this.library = library;
    }

    /** Whether a word is in a module, or in one that it may extend. */
    public boolean has(String word, Path module) {
        return firstMissing(Set.of(word), module).isEmpty();
    }

    /** Says which of these constants is not in the modules; empty if all are. */
    Optional<String> firstMissing(Set<String> constants, Path module) {
        Set<String> missing = new LinkedHashSet<>(constants);
        Set<Path> read = new HashSet<>();
        Deque<Path> todo = new ArrayDeque<>(List.of(module));
        while (!todo.isEmpty() && !missing.isEmpty()) {
            Path next = todo.remove();
            if (read.add(next) && Files.isReadable(next)) {
                Words words = known.computeIfAbsent(next, this::read);
                missing.removeAll(words.all);
                todo.addAll(words.uses);
            }
        }
        return missing.stream()
                .findFirst()
                .map(name -> "unknown constant " + name + ": not declared in " + module.getFileName()
                        + " or a module that it extends" + Similar.to(name, wordsIn(read)));
    }

    private Set<String> wordsIn(Set<Path> modules) {
        return modules.stream()
                .filter(known::containsKey)
                .flatMap(module -> known.get(module).all.stream())
                .collect(Collectors.toSet());
    }

    private Words read(Path module) {
        Set<String> words = WORD.matcher(ModelFile.withoutComments(ModelFile.readModule(module)))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        List<Path> uses = new ArrayList<>();
        Map<String, Path> around =
                folders.computeIfAbsent(module.toAbsolutePath().getParent(), folder -> Catalog.modulesAround(module));
        for (String word : words) {
            Optional.ofNullable(around.get(word))
                    .or(() -> Library.find(library, word + ".tla"))
                    .ifPresent(uses::add);
        }
        return new Words(words, uses);
    }
}
