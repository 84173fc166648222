package tlc2.value.impl;

import tla2sany.semantic.SemanticNode;
import tlc2.util.Context;

/**
 * The part of a state that a {@link HiddenValue} stands for. Whatever it tells about itself is recorded, as something that
 * the result of the evaluation depends on. It may also refuse to tell, with an exception.
 */
public interface HiddenPart {
    /** Records that the evaluation cannot go on with a hidden value, and returns the exception that ends it. */
    RuntimeException touch();

    /** The real value. */
    Value reveal();

    /** What TLC goes on with after it has evaluated an expression to this hidden value, or to one made from it. */
    Value standIn(HiddenValue value, SemanticNode expression, Context context);

    /** Whether the part equals another hidden value; null if that would require a look at them. */
    Boolean isSame(Object other);

    /** A set or a function, about which there are smaller questions than what it is. */
    interface Keyed extends HiddenPart {
        /** The number of a possible element of the set, or argument of the function. This tells nothing about the state. */
        int number(Value key);

        /** The element with this number, or the function's result for this argument; null if there is none. */
        Value find(int key);

        /** The number of elements or arguments. */
        int size();

        /** Whether all results of the function are positive integers. */
        boolean isBag();
    }
}
