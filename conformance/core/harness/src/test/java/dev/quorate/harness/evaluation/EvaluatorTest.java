package dev.quorate.harness.evaluation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvaluatorTest {
    @TempDir
    Path folder;

    private Evaluator queue() throws IOException {
        Path module = Files.writeString(folder.resolve("Queue.tla"), """
                ---- MODULE Queue ----
                EXTENDS Sequences
                VARIABLES owner, items
                Init == owner \\in {"a", "b"} /\\ items = <<>>
                Put(x) == items' = Append(items, <<owner, x>>) /\\ UNCHANGED owner
                Take == items' = Tail(items) /\\ UNCHANGED owner
                Clear == items' = <<>>
                ====
                """);
        return new Evaluator(new Source(module, folder.resolve("Queue.cfg"), "", List.of()), Map.of(), Map.of());
    }

    private static List<State> initial(Evaluator queue) {
        return queue.states(queue.translate(spec -> spec.predicate("Init")));
    }

    /** All sequences together take 100 MB. */
    @Test
    void earlierStatesAreFreedAndTheKeptOnesStayTheSame() throws IOException {
        Evaluator queue = queue();
        Evaluator.Relation put = queue.relation("Put", 1);
        List<State> states = initial(queue);
        for (int i = 0; i < 4000; i++) {
            Value item = Value.of(i);
            states = states.stream()
                    .flatMap(state -> put.successors(state, item).stream())
                    .toList();
            queue.keepOnly(states);
        }

        assertTrue(queue.values().heap().bytes() < 20 << 20);
        assertEquals(
                List.of(itemsOf("a", 4000), itemsOf("b", 4000)),
                states.stream().map(state -> queue.value(state, "items")).toList());
    }

    private static Value itemsOf(String owner, int count) {
        return Value.sequence(IntStream.range(0, count)
                .mapToObj(i -> Value.sequence(List.of(Value.of(owner), Value.of(i))))
                .toList());
    }

    @Test
    void anErrorHasItsPlaceAndDoesNotHarmLaterSteps() throws IOException {
        Evaluator queue = queue();
        Evaluator.Relation take = queue.relation("Take", 0);
        State empty = initial(queue).getFirst();

        String error =
                assertThrows(SpecError.class, () -> take.successors(empty)).toString();

        assertTrue(error.endsWith("Queue.tla:6:18: Tail of the empty sequence"), error);
        State one = queue.relation("Put", 1).successors(empty, Value.of(1)).getFirst();
        assertEquals(List.of(empty), take.successors(one));
    }

    @Test
    void aStepMustGiveEachVariableAValue() throws IOException {
        Evaluator queue = queue();
        Evaluator.Relation clear = queue.relation("Clear", 0);
        State empty = initial(queue).getFirst();

        String error =
                assertThrows(SpecError.class, () -> clear.successors(empty)).toString();

        assertTrue(error.endsWith("no value is given to owner"), error);
    }
}
