package dev.quorate.suite.cli;

import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The list of all commands. It comes from the file {@code commands} of each module, so that the help need not build them.
 *
 * <p>A line of such a file has a group, a command and its description. A line that begins with {@code when} is only for
 * the launcher: a regular expression for other command lines that need the module. After {@code binds} come the specs
 * whose code only this module can check. After {@code note} come a command of another module, and a line for its help.
 */
public final class Help {
    /** What a person wants to do. */
    private static final List<String> GROUPS = List.of("Learn", "Check", "Run", "Develop");

    private Help() {}

    /** A command in the list. */
    public record Entry(String group, String name, String description) {}

    /** The commands of one module. */
    public static List<Entry> of(Path module) {
        return lines(module)
                .map(line -> line.split(" +", 3))
                .filter(words -> GROUPS.contains(words[0]))
                .map(words -> new Entry(words[0], words[1], words[2]))
                .toList();
    }

    /** The specs that have their bindings in a module or below it, whether or not these are on the class path. */
    public static Set<String> boundSpecs(Path module) {
        return modules(module)
                .flatMap(Help::lines)
                .map(line -> List.of(line.split(" +")))
                .filter(words -> words.get(0).equals("binds"))
                .flatMap(words -> words.stream().skip(1))
                .collect(Collectors.toSet());
    }

    /** What a module and those below it add to the help of a command. */
    static String notes(Path module, String command) {
        String start = "note " + command + " ";
        return modules(module)
                .flatMap(Help::lines)
                .filter(line -> line.startsWith(start))
                .map(line -> "%n%s%n".formatted(line.substring(start.length())))
                .collect(Collectors.joining());
    }

    private static Stream<String> lines(Path module) {
        Path file = module.resolve("commands");
        return Files.isRegularFile(file) ? TextFile.read(file).lines() : Stream.empty();
    }

    /** The commands of a module and of those below it. */
    static Stream<Entry> below(Path module) {
        return modules(module).flatMap(each -> of(each).stream());
    }

    private static Stream<Path> modules(Path module) {
        return !Files.exists(module.resolve("pom.xml"))
                ? Stream.empty()
                : Stream.concat(Stream.of(module), Catalog.list(module).stream().flatMap(Help::modules));
    }

    static String text(List<Entry> entries) {
        StringBuilder text = new StringBuilder();
        for (String group : GROUPS) {
            String lines = entries.stream()
                    .filter(entry -> entry.group.equals(group))
                    .map(entry -> "  %-10s%s%n".formatted(entry.name, entry.description))
                    .collect(Collectors.joining());
            text.append(lines.isEmpty() ? "" : "%n%s:%n%s".formatted(group, lines));
        }
        return text.toString();
    }
}
