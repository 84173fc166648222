package dev.quorate.suite.claim;

import java.util.Locale;

/** Whether a claim is true, and how we know. {@link #toString} gives its name in a file of claims. */
public enum ClaimVerdict {
    /** The claim holds for any size. Only {@code quorate prove} can say so. */
    PROVED("proved for any size"),

    /** The claim holds in every behaviour of a bounded model. That is no proof for larger ones. */
    CHECKED("checked in every state of a bounded model"),

    /** The claim holds in a sample: in simulated runs. */
    TESTED("only tested, in simulated runs"),

    /** The claim says that something always holds, and there is a counterexample. */
    REFUTED("there is a counterexample"),

    /** The claim says that something can happen, and there is an example. */
    SHOWN("there is an example"),

    /** The claim contains a number, and counting gives the same number. */
    COUNTED("only tested, by counting in sample runs");

    private final String evidence;

    ClaimVerdict(String evidence) {
        this.evidence = evidence;
    }

    public boolean isTrue() {
        return this != REFUTED;
    }

    /** The verdict for a reader, such as "false: there is a counterexample". */
    public String inWords() {
        return isTrue() + ": " + evidence;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
