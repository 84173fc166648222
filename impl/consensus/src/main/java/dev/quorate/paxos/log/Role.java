package dev.quorate.paxos.log;

/** The role of a node in the ballot that it has promised. */
public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
}
