package dev.quorate.suite.claim;

import java.util.Locale;

/** The verdict on a claim. */
public enum ClaimVerdict {
    /** The claim holds for any size. Only {@code quorate prove} can say so. */
    PROVED,

    /** The claim holds in every behaviour of a bounded model. That is no proof for larger ones. */
    CHECKED,

    /** The claim holds in a sample: in simulated runs. */
    TESTED,

    /** The claim says that something always holds, and there is a counterexample. */
    REFUTED,

    /** The claim says that something can happen, and there is an example. */
    SHOWN,

    /** The claim contains a number, and counting gives the same number. */
    COUNTED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
