package dev.quorate.zab.complete;

/** The progress of a follower, as far as its leader knows. */
public enum Stage {
    /** The follower has named the last epoch that it accepted. */
    CONNECTED,

    /** The follower has told how late its history is, but does not count towards the quorum that accepts the epoch. */
    ANSWERED,

    /** The follower counts towards the quorum that accepts the epoch, and has told how late its history is. */
    ACCEPTED,

    /** The follower is receiving the initial history of the epoch. */
    SYNCHRONIZING,

    /** The follower has been sent all of the initial history. */
    SYNCHRONIZED,

    /** The follower has that history on disk. */
    ACTIVE
}
