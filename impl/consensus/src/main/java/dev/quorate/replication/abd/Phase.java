package dev.quorate.replication.abd;

/** The phase of a client's operation. */
public enum Phase {
    IDLE,
    QUERY,
    PROPAGATION,
    DONE
}
