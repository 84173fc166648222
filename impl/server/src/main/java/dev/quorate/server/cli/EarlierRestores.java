package dev.quorate.server.cli;

import dev.quorate.server.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A note beside a backup or a data folder. Nothing in them shows that they were restored before, and the clock may be wrong.
 *
 * @param revision the highest revision at which a restored cluster has begun; 0 before the first restore
 */
record EarlierRestores(Path note, long revision) {
    static EarlierRestores of(Path source) throws IOException {
        Path note = Path.of(source.toRealPath() + ".restored");
        try {
            return new EarlierRestores(
                    note,
                    Files.exists(note) ? Long.parseLong(Files.readString(note).strip()) : 0);
        } catch (IOException | NumberFormatException e) {
            throw new UsageException(
                    "cannot read the revision of the last restore from " + note + "; move this file away", e);
        }
    }

    void checkAbove(long next) {
        if (next <= revision) {
            throw new UsageException("an earlier restore began at revision " + revision + " (see " + note
                    + "), and this one would begin at " + next
                    + "; set the clock, or choose with --bump-revision a revision above all that clients have seen");
        }
    }

    /** Only warns if it cannot write, because backups are often read-only. */
    void add(long next) {
        try {
            String text = Math.max(revision, next) + "\n";
            Draft.create(
                    note,
                    draft -> Files.writeString(draft, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC));
        } catch (IOException e) {
            ServerCommands.say("warning: cannot write %s, so a later restore will not know of this one", note);
        }
    }
}
