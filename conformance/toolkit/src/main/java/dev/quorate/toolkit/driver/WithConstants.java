package dev.quorate.toolkit.driver;

import java.io.Serializable;

/**
 * Creates the code under test from the constants of the model, usually a constructor such as {@code TwoPhase::new}. It
 * is serializable because only then does Java tell the type of {@code constants} at run time.
 *
 * @param <C> a record with a component for each constant that the code needs, or the type of the only constant
 */
@FunctionalInterface
public interface WithConstants<C> extends Serializable {
    /** Creates a new instance. */
    Object create(C constants);
}
