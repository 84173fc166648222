package dev.quorate.judge;

import dev.quorate.core.NodeId;
import dev.quorate.judge.adapter.Summary;

/** A message that a node has sent. Letters are equal if they have the same place in their runs, and the same meaning. */
final class Letter implements Fact {
    /** Counts the letters of a run from 0. */
    final int number;

    final int sender;
    final int receiver;
    final Object message;
    final Summary summary;

    /** The sender's vector clock. */
    final int[] clock;

    private String text;

    Letter(int number, int sender, int receiver, Object message, Summary summary, int[] clock) {
        this.number = number;
        this.sender = sender;
        this.receiver = receiver;
        this.message = message;
        this.summary = summary;
        this.clock = clock;
    }

    public NodeId from() {
        return NodeSet.name(sender);
    }

    public NodeId to() {
        return NodeSet.name(receiver);
    }

    boolean isOnLink(int from, int to) {
        return sender == from && receiver == to;
    }

    /** The summary, as scenarios write it. */
    String text() {
        if (text == null) {
            text = summary instanceof Summary.Other other ? Fact.oneLine(other.text()) : Fact.describe(summary);
        }
        return text;
    }

    /** The type of a message with this text. */
    static String kindOf(String text) {
        int end = text.indexOf(' ');
        return end < 0 ? text : text.substring(0, end);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Letter that
                && number == that.number
                && isOnLink(that.sender, that.receiver)
                && summary.equals(that.summary);
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return "sends to n" + receiver + " " + text();
    }
}
