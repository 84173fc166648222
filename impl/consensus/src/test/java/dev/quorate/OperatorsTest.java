package dev.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the operators on sessions and histories in a spec with the methods of the Java code. */
class OperatorsTest {
    private static final Path SPECS = Path.of("../../specs");
    private static final Path CODE = Path.of("src/main/java/dev/quorate");

    /** The operators of {@code Histories.tla} and the methods of {@code History} that only one of them has. */
    private static final Set<String> OF_ONE_SIDE = Set.of("commands", "commandsUpTo", "condensed", "at", "of");

    @Test
    void everyOperatorOnSessionsIsAMethodOfTheSameNameInTheSameOrder() throws IOException {
        String spec = Files.readString(SPECS.resolve("abstract/Sessions.tla"));
        String machine = spec.substring(spec.indexOf("LeastRecentlyUsed("), spec.indexOf("\\* Replicas."));
        List<String> operators = names(machine, "(?m)^(\\w+)\\(.*\\) ==");
        // The spec restores a snapshot with an action, the code with a command.
        operators.add("restore");
        assertEquals(
                operators,
                names(
                        Files.readString(CODE.resolve("kv/StateMachine.java")),
                        "(?m)^    private (?:static )?[\\w<>, ]+ (\\w+)\\(.*\\) \\{"));
    }

    @Test
    void everyOperatorOnHistoriesIsAMethodOfTheSameNameInTheSameOrder() throws IOException {
        List<String> operators =
                names(Files.readString(SPECS.resolve("zab/Histories.tla")), "(?m)^(\\w+)\\([^)]*\\) ==");
        List<String> methods = names(
                Files.readString(CODE.resolve("zab/complete/History.java")),
                "(?m)^    public [\\w<> ]+ (\\w+)\\(.*\\) \\{");
        operators.removeAll(OF_ONE_SIDE);
        methods.removeAll(OF_ONE_SIDE);
        assertEquals(operators, methods);
    }

    /** The names that a pattern finds, with a small letter at the start. */
    static List<String> names(String text, String pattern) {
        List<String> names = new ArrayList<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            String name = matcher.group(1);
            names.add(Character.toLowerCase(name.charAt(0)) + name.substring(1));
        }
        return names;
    }
}
