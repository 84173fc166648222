package dev.quorate.checker.model;

/** How long it takes to check a model. {@code verify} and the tests run the small ones. */
public enum Size {
    SMALL,
    MEDIUM,
    LARGE
}
