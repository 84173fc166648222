package dev.quorate.paxos.multi;

import dev.quorate.core.Command;

/** A command that the leader of a ballot has proposed in a slot of the log. */
public record Proposal(int ballot, Command command) {}
