package dev.quorate.replication.majority;

/** The phase of a client's operation. */
public enum Phase {
    IDLE,
    WRITE,
    READ,
    DONE
}
