package tlc2.additions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a static method that TLC calls in place of a published definition. See {@link Overrides}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {
    /** The module and the operator, such as {@code SequencesExt!SetToSeq}. */
    String operator();

    /** The fingerprints of the published definitions. Not needed if the body is an unbounded CHOOSE. */
    String[] definition() default {};

    /** Whether TLC may evaluate it once, before the search, if its arguments are constant. */
    boolean isConstant() default true;
}
