package dev.quorate.checker.compiler.front;

import org.jspecify.annotations.Nullable;

/**
 * The states in which an expression is evaluated.
 *
 * @param now that of unprimed variables; null where a constant is expected
 * @param next that of primed variables; null if there may be none
 */
record Where(@Nullable State now, @Nullable State next) {
    static final Where CONSTANT = new Where(null, null);

    Where primed() {
        return new Where(next, null);
    }

    // The generated methods take long to link.
    @Override
    public boolean equals(Object other) {
        return other instanceof Where where && now == where.now && next == where.next;
    }

    @Override
    public int hashCode() {
        return 31 * System.identityHashCode(now) + System.identityHashCode(next);
    }
}
