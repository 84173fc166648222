package dev.quorate.zab;

/** The phases of Zab. The paper numbers them from 0 to 3. */
public enum Phase {
    ELECTION,
    DISCOVERY,
    SYNCHRONIZATION,
    BROADCAST
}
