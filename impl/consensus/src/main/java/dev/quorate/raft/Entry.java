package dev.quorate.raft;

import dev.quorate.core.Command;

/** A log entry: a client's command, and the term in which a leader received it (§5.3). */
public record Entry(int term, Command command) {}
