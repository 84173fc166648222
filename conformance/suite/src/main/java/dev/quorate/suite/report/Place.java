package dev.quorate.suite.report;

import dev.quorate.conformance.check.ModelOutcome;
import dev.quorate.conformance.model.Catalog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line of a file, beside which a tool should show a problem. */
record Place(Path file, int line) {
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern ERROR = Pattern.compile("(?m)^(\\w+)\\.tla:(\\d+):");

    /**
     * The place of a problem with a model: an error in a module, or else the definition of the violated property, or
     * else the configuration file.
     */
    static Place of(ModelOutcome outcome) {
        Map<String, Path> modules = Catalog.modulesAround(outcome.model().module());
        Matcher error = ERROR.matcher(String.join("\n", outcome.problems()));
        if (error.find() && modules.containsKey(error.group(1))) {
            return new Place(modules.get(error.group(1)), Integer.parseInt(error.group(2)));
        }
        return outcome.result()
                .property()
                .flatMap(property -> definition(property, outcome.model().module(), modules))
                .orElse(new Place(outcome.model().file(), 1));
    }

    /** Looks in the module first, and then in the modules that it refers to. */
    private static Optional<Place> definition(String name, Path module, Map<String, Path> modules) {
        Pattern definition = Pattern.compile("\\s*" + Pattern.quote(name) + "\\s*==.*");
        Set<Path> known = new HashSet<>(Set.of(module));
        Deque<Path> todo = new ArrayDeque<>(known);
        while (!todo.isEmpty()) {
            Path next = todo.remove();
            List<String> lines = lines(next);
            for (int i = 0; i < lines.size(); i++) {
                if (definition.matcher(lines.get(i)).matches()) {
                    return Optional.of(new Place(next, i + 1));
                }
            }
            lines.stream()
                    .flatMap(line -> WORD.matcher(line).results())
                    .map(word -> modules.get(word.group()))
                    .filter(file -> file != null && known.add(file))
                    .forEach(todo::add);
        }
        return Optional.empty();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": cannot read the module: " + e.getMessage(), e);
        }
    }
}
