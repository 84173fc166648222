package dev.quorate.judge;

import dev.quorate.judge.adapter.Write;
import java.util.List;

/** Something that a node has reported. Its text is the line in a scenario. */
sealed interface Fact
        permits Letter, Fact.Stored, Fact.Applied, Fact.Succeeded, Fact.Refused, Fact.Restored, Fact.Answered {
    /**
     * All that the judge knows of a node's state.
     *
     * @param facts what it has reported in its last step
     * @param clock its vector clock: for each node, the last step there that can have influenced this one
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and copied in every step.
    record Seen(List<Fact> facts, int[] clock) {}

    record Stored(Write write) implements Fact {
        @Override
        public String toString() {
            return describe(write);
        }
    }

    record Applied(long index, String command) implements Fact {
        @Override
        public String toString() {
            return oneLine("applies " + command + " at index " + index);
        }
    }

    record Succeeded(long index, String command) implements Fact {
        @Override
        public String toString() {
            return oneLine("tells the client that " + command + " has succeeded at index " + index);
        }
    }

    record Refused(String command) implements Fact {
        @Override
        public String toString() {
            return oneLine("refuses " + command);
        }
    }

    record Restored(long index) implements Fact {
        @Override
        public String toString() {
            return "restores the state at index " + index;
        }
    }

    record Answered(int read, long index) implements Fact {
        @Override
        public String toString() {
            return "answers r" + read + " with the state at index " + index;
        }
    }

    /** A record as scenarios write it: {@code Ack term 2, index 5}. */
    static String describe(Object record) {
        String text = record.toString();
        return oneLine(text.replaceFirst("\\[(.*)]$", " $1").replace('=', ' '));
    }

    /** A text without the characters that end a line or begin a comment. */
    static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cc}\\p{Zl}\\p{Zp}#]+", " ").strip();
    }
}
