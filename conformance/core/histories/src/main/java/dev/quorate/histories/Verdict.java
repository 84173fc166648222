package dev.quorate.histories;

/** Whether a history passes the check. */
public enum Verdict {
    /** Some permitted order of the operations explains every answer. */
    YES,
    /** No such order exists. */
    NO,
    /** A limit was reached before there was an answer, or no operation has succeeded. */
    UNKNOWN;

    /** The verdict for two parts together: NO if one part fails. */
    Verdict and(Verdict other) {
        if (this == NO || other == NO) {
            return NO;
        }
        return this == UNKNOWN || other == UNKNOWN ? UNKNOWN : YES;
    }
}
