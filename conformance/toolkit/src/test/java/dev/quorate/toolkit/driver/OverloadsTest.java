package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("unused") // The toolkit finds the methods by their names.
class OverloadsTest {
    static final class Register {
        record State(long x) {}

        private long x;

        void put(long n) {
            x = n;
        }

        void put(int wrong) {}

        State state() {
            return new State(x);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Put == \\E n \\in 1..2 : x' = n\nNext == Put\n", "Put(n) == x' = n\nNext == Put(1)\n"})
    void twoMethodsThatFitTheSameCallAreRefused(String actions, @TempDir Path folder) {
        Spec spec = spec(folder, "VARIABLE x\nInit == x = 0\n" + actions);
        assertHas(
                "Register has two methods put that fit Put(",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Register::new)));
    }
}
