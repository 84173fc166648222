package dev.quorate.conformance.server.watches;

/**
 * Something that a client must not see.
 *
 * @param line the observation's place in the history, from 1
 */
public record Problem(int line, String text) {
    @Override
    public String toString() {
        return "line " + line + ": " + text;
    }
}
