package dev.quorate.histories;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The effect of an operation on an object. {@code step} maps the state before the operation to the state after it. It
 * returns empty if the object could not have given the recorded result in that state.
 *
 * @param kind how the new state depends on the old one
 * @param needs the only state in which the object gives this result; empty if there are several
 * @param step the state transition
 * @param <S> the states of the object
 */
public record Effect<S>(Kind kind, Optional<S> needs, Function<S, Optional<S>> step) {
    /** How the new state depends on the old one. */
    public enum Kind {
        /** The state does not change. */
        OBSERVES,
        /** The new state is always the same. */
        REPLACES,
        /** The new state depends on the old one. */
        CHANGES
    }

    /** A read that returns its result in this state only. */
    static <S> Effect<S> sees(S expected) {
        return new Effect<>(
                Kind.OBSERVES,
                Optional.of(expected),
                state -> state.equals(expected) ? Optional.of(state) : Optional.empty());
    }

    /** A read that returns its result in each state that satisfies the predicate. */
    static <S> Effect<S> sees(Predicate<S> expected) {
        return new Effect<>(
                Kind.OBSERVES, Optional.empty(), state -> expected.test(state) ? Optional.of(state) : Optional.empty());
    }

    /** A write that sets the state, whatever it was. */
    static <S> Effect<S> replaces(S state) {
        Optional<S> after = Optional.of(state);
        return new Effect<>(Kind.REPLACES, Optional.empty(), before -> after);
    }

    /** An update from one given state to another. */
    static <S> Effect<S> changes(S from, S to) {
        Optional<S> after = Optional.of(to);
        return new Effect<>(Kind.CHANGES, Optional.of(from), before -> before.equals(from) ? after : Optional.empty());
    }

    /** An update of any state. */
    static <S> Effect<S> changes(Function<S, Optional<S>> step) {
        return new Effect<>(Kind.CHANGES, Optional.empty(), step);
    }

    boolean observes() {
        return kind == Kind.OBSERVES;
    }

    Optional<S> apply(S state) {
        return step.apply(state);
    }
}
