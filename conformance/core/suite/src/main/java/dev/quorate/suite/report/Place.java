package dev.quorate.suite.report;

import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A line of a file, beside which a tool should show a problem. */
record Place(Path file, int line) {
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern ERROR = Pattern.compile("(?m)^(\\w+)\\.tla:(\\d+):");
    private static final Pattern TYPE = Pattern.compile("type \\|-> \"(\\w+)\"");

    /** The place of a failed check: in the Java code if that has failed and this is a clone of the repository. */
    static Optional<Place> of(Result result, Path home) {
        Optional<Place> code = Stream.of(home.resolve("impl"))
                .filter(Files::isDirectory)
                .flatMap(impl -> Catalog.list(impl).stream())
                .map(module ->
                        module.resolve("src/main/java/" + result.fact("code").replace('.', '/') + ".java"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(source -> new Place(source, handler(source, result.fact("event"))));
        return code.or(() -> switch (result.kind()) {
            case MODEL -> result.fact("module").isEmpty() ? Optional.empty() : Optional.of(ofModel(result));
            case TRACE -> Optional.of(new Place(Path.of(result.fact("file")), 1));
            default -> Optional.empty();
        });
    }

    /** The line of the method that handles an event. Methods are named after the spec's actions. */
    private static int handler(Path source, String event) {
        List<String> lines = lines(source);
        Matcher types = TYPE.matcher(event);
        while (types.find()) {
            String type = types.group(1);
            String action = type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
            Pattern method = Pattern.compile("    private .*\\b(" + action + "|handle" + type + ")\\(.*\\{");
            for (int i = 0; i < lines.size(); i++) {
                if (method.matcher(lines.get(i)).find()) {
                    return i + 1;
                }
            }
        }
        return 1;
    }

    /**
     * The place of a problem with a model: an error in a module, or else the definition of the violated property, or
     * else the configuration file.
     */
    private static Place ofModel(Result result) {
        if (!result.fact("errorFile").isEmpty()) {
            return new Place(Path.of(result.fact("errorFile")), Integer.parseInt(result.fact("errorLine")));
        }
        Path module = Path.of(result.fact("module"));
        Map<String, Path> modules = Catalog.modulesAround(module);
        Matcher error = ERROR.matcher(String.join("\n", result.problems()));
        if (error.find() && modules.containsKey(error.group(1))) {
            return new Place(modules.get(error.group(1)), Integer.parseInt(error.group(2)));
        }
        return Optional.of(result.fact("property"))
                .filter(property -> !property.isEmpty())
                .flatMap(property -> definition(property, module, modules))
                .orElse(new Place(Path.of(result.fact("file")), 1));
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
        return TextFile.readLeniently(file).lines().toList();
    }
}
