package dev.quorate.checker.isolated;

import java.util.OptionalInt;

/**
 * Gives TLC access to a log, for the module {@code TraceLog}. Lines are counted from 1, without the header. All objects
 * are TLC's values, created by {@link TlcMaker}, and never lazy.
 */
public interface TraceSource {
    /** The set of nodes in the cluster. */
    Object cluster();

    /** The nodes as a sequence, sorted by name. */
    Object order();

    /** The set of nodes with which the cluster begins. */
    Object founders();

    /** A constant from the header; empty if it does not exist. */
    OptionalInt constant(String name);

    /** The commands that remain in a snapshot of a sequence of commands. */
    Object condensed(Object commands);

    /** The number of lines. */
    int length();

    /** The event of a line. */
    Object event(int line);

    /** The set of messages that the event sends. */
    Object sent(int line);

    /**
     * The states of all nodes after the event.
     *
     * @param before the previous states, for everything that the line leaves out
     */
    Object nodes(int line, Object before);

    /** The messages in {@code network} and {@code sent} that a later line in the same run receives. */
    Object inFlight(int line, Object network, Object sent);

    /**
     * For each channel in {@code network}, the messages up to the first one that no later line in the same run
     * receives.
     */
    Object inFlightInOrder(int line, Object network);
}
