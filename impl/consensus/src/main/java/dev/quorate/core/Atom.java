package dev.quorate.core;

/**
 * An opaque name. Atoms can be compared for equality and nothing else, like a model value in TLA+. A record that
 * implements this interface has exactly one component, the name.
 */
public interface Atom {
    /** The name; never empty. */
    String name();
}
