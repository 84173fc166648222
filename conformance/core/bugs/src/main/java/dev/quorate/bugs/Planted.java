package dev.quorate.bugs;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A class whose methods are bugs of one protocol. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Planted {
    /** The class in which the bugs are planted. */
    Class<?> in();

    /** The name of the spec. */
    String spec();

    /**
     * The simulations that look for the bugs: a number of nodes, a fault profile and changes to it, as in
     * {@code "3 chaos loss=0.2"}. If {@code reads} follows the number, clients read without log entries.
     */
    String[] simulate();

    /** The number of steps under faults in each run of these simulations. */
    int runSteps() default 5000;
}
