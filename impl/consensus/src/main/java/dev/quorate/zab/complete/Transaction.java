package dev.quorate.zab.complete;

import dev.quorate.core.Command;
import dev.quorate.zab.Zxid;

/** A client's command, with the zxid that the primary has given it. */
public record Transaction(Zxid zxid, Command command) {}
