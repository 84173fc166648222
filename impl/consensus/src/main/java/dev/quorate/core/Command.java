package dev.quorate.core;

/**
 * A client's command, opaque to the protocol that orders it: an element of the spec's constant {@code Command}.
 *
 * <p>A command is a sequence of bytes. Its name has one character for each of them, 0 to 255 (ISO-8859-1): Java stores
 * such a character in one byte, copies and compares these strings without a loop, and orders them like their bytes.
 */
public record Command(String name) implements Atom, Comparable<Command> {
    private static final int HASHED = 64;

    public Command {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a command needs a name");
        }
    }

    /** A command can be long. Those of clients start with a number, so the first characters suffice. */
    @Override
    public int hashCode() {
        return name.length() <= HASHED
                ? name.hashCode()
                : name.substring(0, HASHED).hashCode();
    }

    /** With an order, a hash table stays fast even if a client gives all its commands one hash code. */
    @Override
    public int compareTo(Command other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
