package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Planted;
import dev.quorate.server.storage.Segment;

/** Bugs in how a server uses its disk. */
@Planted(in = Segment.class, spec = "server", simulate = "raft")
public final class DiskBugs {
    private DiskBugs() {}

    @Bug(
            value = "A write counts as durable before the disk has confirmed it.",
            method = "force",
            seen = "bakwc/PySyncObj#84 the journal is never flushed")
    public static void unforcedWrite(Segment segment) {}
}
