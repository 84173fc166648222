package dev.quorate.histories;

/** A client's knowledge about the effect of its operation. */
public enum Outcome {
    /** The operation took effect exactly once, between its call and its response. */
    OK,
    /** The operation did not take effect, and never will. */
    FAIL,
    /** Unknown: the operation may have taken effect, may do so at any later time, or never. */
    INFO
}
