package dev.quorate.paxos.multi;

/** The role of a node in the ballot that it has promised. */
public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
}
