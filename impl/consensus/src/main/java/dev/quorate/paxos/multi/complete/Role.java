package dev.quorate.paxos.multi.complete;

/** The role of a node in the ballot that it has promised. */
public enum Role {
    FOLLOWER,
    PRE_CANDIDATE,
    CANDIDATE,
    LEADER
}
