package dev.quorate.bugs;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that takes the place of a method of the real code, which it makes wrong. The name of a bug is that of its
 * protocol and of this method, as in {@code raft/forgotten-vote}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Bug {
    /** A sentence that says what the buggy code does. */
    String value();

    /** The name of the method that it replaces. */
    String method();

    /** The class of that method, if it is not the one that {@link Planted} names. */
    Class<?> in() default Planted.class;

    /**
     * Reports of this bug in other systems, such as {@code "etcd-io/etcd#7331 reads are answered too early"}: a
     * repository, the number of an issue or pull request, and what happened there.
     */
    String[] seen() default {};

    /** The model that makes the same mistake in the spec, such as {@code raft/forget-vote}. */
    String model() default "";

    /**
     * The same mistake in the spec, without a model that was made to show it: pairs of a text that occurs once in the
     * spec, and its replacement. A free walk must find such a wrong design, and TLC must confirm it.
     */
    String[] inSpec() default {};

    /** A simulation that finds the bug, if the protocol's usual ones do not; see {@link Planted#simulate}. */
    String simulate() default "";
}
