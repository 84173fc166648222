package dev.quorate.harness.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The file in {@code META-INF/services} lists both bindings of this class. */
public class MachineBindingTest {
    /** A binding without code. */
    public static class Ours extends MachineBinding {
        public Ours() {
            super("bound-twice", Object.class, List.of(), List.of());
        }

        @Override
        public void take(Value event, Constants constants, Step step) {}
    }

    /** Another one for the same spec. */
    public static final class Theirs extends Ours {}

    @Test
    void aSpecWithTwoBindingsIsRefused() {
        assertEquals(
                "both %s and %s are bound to \"bound-twice\"; give your spec another name"
                        .formatted(Ours.class.getName(), Theirs.class.getName()),
                assertThrows(BadInputException.class, () -> MachineBinding.of("bound-twice"))
                        .getMessage());
    }
}
