package dev.quorate.checker.isolated.engine;

/** Ends a search whose layout does not fit a variable. The search restarts with a layout that respects the fact. */
final class Relayout extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient Fact fact;

    /** What a search can learn about a variable. */
    enum Trait {
        /** It holds records with different fields. */
        UNLIKE_RECORDS,
        /** It is a function of functions, and one of those changes its domain. */
        INNER_DOMAIN_CHANGES,
        /** It is a function that changes its domain. */
        DOMAIN_CHANGES,
        /** The VIEW hides it, and a renaming changes its value. */
        RENAMED,
        /** Its values cannot be split into cells or elements. */
        OPAQUE
    }

    record Fact(String variable, Trait trait) {}

    Relayout(String variable, Trait trait) {
        super("the variable " + variable + " changes its shape", null, false, false);
        fact = new Fact(variable, trait);
    }
}
