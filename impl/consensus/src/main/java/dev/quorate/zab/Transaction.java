package dev.quorate.zab;

import dev.quorate.core.Command;

/** A client's command, with the zxid that the primary has given it. */
public record Transaction(Zxid zxid, Command command) {}
