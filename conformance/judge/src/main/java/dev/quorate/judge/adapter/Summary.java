package dev.quorate.judge.adapter;

/** What a message means to the rules. The records are in {@link RaftFacts}. */
public interface Summary {
    /** A message that only a leader sends. It tells the judge where to send requests, and whom to cut off. */
    interface FromLeader extends Summary {
        /** The term that the sender leads. */
        long term();
    }

    /**
     * A message that promises nothing, such as a pre-vote or a refusal. The judge carries it, and does not judge it.
     *
     * @param text describes it in a scenario, such as {@code PreVote term 2}. The first word is its type
     */
    record Other(String text) implements Summary {
        public Other {
            if (text == null || text.isBlank()) {
                throw new IllegalArgumentException("a message of the type Other needs a text");
            }
        }
    }
}
