package dev.quorate;

import static dev.quorate.OperatorsTest.names;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the operators on states in a spec with the methods of the Java code. */
class StateMachineSpecTest {
    private static final Path SPECS = Path.of("../../specs");
    private static final Path CODE = Path.of("src/main/java/dev/quorate");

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
}
