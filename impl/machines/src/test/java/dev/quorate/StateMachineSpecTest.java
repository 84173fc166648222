package dev.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the operators on states and histories in a spec with the methods of the Java code. */
class StateMachineSpecTest {
    private static final Path SPECS = Path.of("../../specs");
    private static final Path CODE = Path.of("src/main/java/dev/quorate");

    /** The operators of {@code Histories.tla} and the methods of {@code History} that only one of them has. */
    private static final Set<String> OF_ONE_SIDE = Set.of("commands", "commandsUpTo", "condensed", "at", "of");

    /** @param kinds the number of operators that apply something, each with a reason why it is safe */
    @ParameterizedTest
    @CsvSource({
        "zookeeper/Tree.tla, zookeeper, StateMachine Operations, 8",
        "etcd/Etcd.tla,      etcd,      Transaction StateMachine, 7"
    })
    void everyOperatorOnStatesIsAMethodOfTheSameNameInTheSameOrder(
            String spec, String folder, String classes, int kinds) throws IOException {
        String text = Files.readString(SPECS.resolve(spec));
        String machine = text.substring(text.indexOf("\\* The state machine:"), text.indexOf("\\* The log:"));
        List<String> operators = names(machine, "(?m)^(\\w+)\\(.*\\) ==");
        List<String> all = new ArrayList<>();
        for (String name : classes.split(" ", -1)) {
            List<String> methods = names(
                    Files.readString(CODE.resolve(folder + "/" + name + ".java")),
                    "(?m)^    (?:private |public )?(?:static )?(?:Applied|Change) (\\w+)\\(");
            methods.retainAll(operators);
            assertEquals(operators.stream().filter(methods::contains).toList(), methods, "the order in " + name);
            all.addAll(methods);
        }
        List<String> steps = names(machine, "(?m)Safe because[^=]*\\n(\\w+)\\(.*\\) ==");
        assertEquals(kinds, steps.size(), () -> "expected all kinds of requests and operations, found " + steps);
        assertTrue(all.containsAll(steps), () -> "expected a method for each of " + steps + ", found " + all);
    }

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
                Files.readString(Path.of("../consensus").resolve(CODE).resolve("zab/complete/History.java")),
                "(?m)^    public [\\w<> ]+ (\\w+)\\(.*\\) \\{");
        operators.removeAll(OF_ONE_SIDE);
        methods.removeAll(OF_ONE_SIDE);
        assertEquals(operators, methods);
    }

    /** The names that a pattern finds, with a small letter at the start. */
    private static List<String> names(String text, String pattern) {
        List<String> names = new ArrayList<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            String name = matcher.group(1);
            names.add(Character.toLowerCase(name.charAt(0)) + name.substring(1));
        }
        return names;
    }
}
