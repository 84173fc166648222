package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.Change.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A persistent recursive watch: it reports every change of a znode and of those below it. Only what happens while the client
 * is away is lost.
 */
final class TreeWatch {
    private final String path;
    private final Changes changes;

    /** The last transaction that the client knows. */
    private long known;

    /** The changes of this transaction that have not been reported. */
    private List<Change> open = new ArrayList<>();

    /** Whether there has been neither an event nor a reply since the client has connected again. */
    private boolean returned;

    /** @param zxid the state in which the server has added the watch */
    TreeWatch(String path, Changes changes, long zxid) {
        this.path = path;
        this.changes = changes;
        known = zxid;
    }

    /**
     * The client has connected again.
     *
     * @param zxid the newest reply, which the client names to the new server. That server may repeat later events.
     */
    void reconnect(long zxid) {
        known = zxid;
        returned = true;
        open.clear();
    }

    boolean covers(Notified event) {
        return event.zxid() > 0 && event.kind() != Kind.CHILDREN_CHANGED && covers(event.path());
    }

    private boolean covers(String changed) {
        return path.equals("/") || changed.equals(path) || changed.startsWith(path + "/");
    }

    /** Checks an event that this watch covers. Returns what is wrong. */
    Optional<String> report(Notified event) {
        Optional<String> problem = Optional.empty();
        if (event.zxid() > known) {
            problem = advance(event.zxid() - 1);
            known = event.zxid();
            open = new ArrayList<>(changes.after(known - 1, known).stream()
                    .filter(change -> covers(change.path()))
                    .toList());
        }
        // A transaction may change a znode twice. Each event reports one change.
        boolean expected = open.stream()
                .filter(change -> change.kind() == event.kind() && change.path().equals(event.path()))
                .findFirst()
                .map(open::remove)
                .isPresent();
        return problem.or(() -> expected ? Optional.empty() : Optional.of("there is no such change, or no second one"));
    }

    /** The client sees a state. Returns what it should have heard before. */
    Optional<String> advance(long zxid) {
        List<Change> missing = new ArrayList<>(open);
        if (zxid > known) {
            if (!returned) {
                missing.addAll(changes.after(known, zxid));
            }
            known = zxid;
        }
        returned = false;
        open.clear();
        return missing.stream()
                .filter(change -> covers(change.path()))
                .findFirst()
                .map(change -> "the client watches everything below " + path + " and has received no event for "
                        + change.kind() + " of " + change.path());
    }
}
