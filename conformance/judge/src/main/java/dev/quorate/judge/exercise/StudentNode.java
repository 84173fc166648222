package dev.quorate.judge.exercise;

import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import java.util.List;

/**
 * One object of the student's class, seen through the types of our own Raft. The resource {@code Bridge.java} implements
 * this, because the student's classes are in no package.
 */
public interface StudentNode {
    /** The command of an entry that no client has sent. */
    String NO_OP = "-";

    /** A message as the student has made it, and the same in our types. */
    record Sent(Object own, Message message) {}

    /** Calls the method for an event that is not a message. */
    void call(Event event);

    /** Calls the method for the {@link Sent#own} part of a message. */
    void receive(Object own);

    /** The messages that were sent since the last time that this was called. */
    List<Sent> takeSent();

    /** A copy of the fields that the spec has. */
    Node state();
}
