package dev.quorate.zab.election;

/** The state of a server in an election. */
public enum State {
    LOOKING,
    FOLLOWING,
    LEADING
}
