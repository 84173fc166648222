package dev.quorate.toolkit;

import dev.quorate.harness.check.ProtocolModel;
import dev.quorate.toolkit.driver.Spec;
import java.nio.file.Path;

/**
 * Checks Java code against a TLA+ spec, from any test:
 *
 * <pre>{@code
 * @Test
 * void theManagersFollowTheSpec() {
 *     Quorate.spec("specs/TwoPhase.tla").isFollowedBy(TwoPhase::new);
 * }
 * }</pre>
 *
 * <p>The spec and its configuration file are those that TLC uses, unchanged. {@link Spec} says what the class {@code
 * TwoPhase} looks like.
 */
public final class Quorate {
    private Quorate() {}

    /**
     * A spec to compare code with.
     *
     * @param file the file, such as {@code specs/TwoPhase.tla}
     */
    public static Spec spec(String file) {
        return spec(Path.of(file));
    }

    /** A spec to compare code with. */
    public static Spec spec(Path file) {
        return Spec.of(file);
    }

    /**
     * A model to compare a protocol with that is written as a pure function. It may have millions of states.
     *
     * @param configuration the file of the model, such as {@code specs/relay/models/plain.cfg}
     */
    public static ProtocolModel model(String configuration) {
        return ProtocolModel.of(Path.of(configuration));
    }
}
