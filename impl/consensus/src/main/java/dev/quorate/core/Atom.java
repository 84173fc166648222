package dev.quorate.core;

/**
 * An opaque name. Only equality has a meaning for atoms, as for model values in TLA+. A record that
 * implements this interface has exactly one component, the name.
 */
public interface Atom {
    /** The name; never empty. */
    String name();
}
