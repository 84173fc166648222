package dev.quorate.suite.bugs;

/** A kind of check that finds bugs: a {@link CoreLayer}, or one that a {@link BugSource} adds. */
public interface Layer {
    /** Why the layer is worth its time, even if others find the same bugs. */
    String worth();

    /** Its name in tables, on the command line and in {@code findings.txt}. */
    @Override
    String toString();
}
