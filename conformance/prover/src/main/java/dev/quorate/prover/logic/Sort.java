package dev.quorate.prover.logic;

import java.util.List;
import java.util.Optional;

/**
 * The sort of a term.
 *
 * <p>An opaque sort stands for all TLA+ values. The solver knows only whether two of them are equal. The elements of
 * each constant get an opaque sort of their own, because the solver tries fewer terms then. Two such sorts become one as
 * soon as a formula compares them. That changes no meaning, since both stand for all values. So does
 * the sort of strings: the solver knows only that different literals are not equal.
 */
public final class Sort {
    public static final Sort BOOL = new Sort(false, null);
    public static final Sort INT = new Sort(false, null);
    public static final Sort STRING = new Sort(false, null);

    private final boolean isOpaque;
    private final Sort element;
    private Sort joined;

    private Sort(boolean isOpaque, Sort element) {
        this.isOpaque = isOpaque;
        this.element = element;
    }

    /** A new opaque sort. */
    public static Sort opaque() {
        return new Sort(true, null);
    }

    /** The sort that stands for all sets of values of this sort. */
    public Sort sets() {
        return new Sort(false, this);
    }

    /** The sort of the elements, if this is a sort of sets. */
    public Optional<Sort> element() {
        return Optional.ofNullable(element);
    }

    public boolean isOpaque() {
        return isOpaque;
    }

    /** Makes two sorts one, and returns whether that is possible. */
    boolean join(Sort other) {
        Sort one = root();
        Sort two = other.root();
        if (one != two && one.isOpaque && (two.isOpaque || two == STRING)) {
            one.joined = two;
            return true;
        } else if (one == STRING && two.isOpaque) {
            return two.join(one);
        }
        return one == two || (one.element != null && two.element != null && one.element.join(two.element));
    }

    /** An object that is equal for sorts that have become one. */
    Object key() {
        return element == null ? root() : List.of(element.key());
    }

    private Sort root() {
        return joined == null ? this : joined.root();
    }

    @Override
    public String toString() {
        if (isOpaque) {
            return "an element of a constant";
        }
        return this == BOOL ? "a Boolean" : this == INT ? "a number" : this == STRING ? "a string" : "a set";
    }
}
