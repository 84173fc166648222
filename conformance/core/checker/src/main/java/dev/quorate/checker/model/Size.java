package dev.quorate.checker.model;

/** How long it takes to check a model, and so who checks it. */
public enum Size {
    /** {@code quorate verify} checks it. */
    SMALL,
    /** It takes seconds, too, but {@code verify} has no time left. CI, mutants and planted bugs use it. */
    MODEST,
    /** It takes up to minutes. */
    MEDIUM,
    /** It takes longer. */
    LARGE
}
