package dev.quorate.conformance.server.bugs;

import dev.quorate.server.turns.Mailbox;
import dev.quorate.suite.bugs.BugFinding;
import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.KnownBug;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Has {@link MailboxRaces} look for a bug. */
record RaceLayer() implements BugSource.AddedLayer {
    @Override
    public String toString() {
        return "races";
    }

    @Override
    public String worth() {
        return "It tries orders of threads that hardly ever happen in tests.";
    }

    @Override
    public boolean applies(KnownBug bug) {
        return bug.type() == Mailbox.class;
    }

    @Override
    public Optional<BugFinding> find(KnownBug bug) {
        try {
            return MailboxRaces.isRight(Optional.of(bug.plant()))
                    ? Optional.empty()
                    : Optional.of(new BugFinding(this, "three threads", "an item is never taken"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start a process that looks for races", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public Optional<BugFinding> confirm(KnownBug bug, BugFinding known) {
        return find(bug);
    }
}
