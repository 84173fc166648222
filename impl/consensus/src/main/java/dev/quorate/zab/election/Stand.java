package dev.quorate.zab.election;

import dev.quorate.core.NodeId;

/** The round and the vote of a server. */
public record Stand(NodeId server, long round, Vote vote) {}
