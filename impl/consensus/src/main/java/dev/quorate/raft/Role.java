package dev.quorate.raft;

/** The role of a node in its current term (§5.1). */
public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
}
