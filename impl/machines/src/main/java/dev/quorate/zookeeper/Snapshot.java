package dev.quorate.zookeeper;

import dev.quorate.silence.SilentSessions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A part of a snapshot. First comes {@link Start}, then the sessions in order, then the znodes, parents before their
 * children. {@link SnapshotReader} makes a state of them.
 */
public sealed interface Snapshot {
    /** The start of a snapshot. */
    record Start(long zxid, long digest) implements Snapshot {}

    /** The leader that times the sessions. It follows the start, if a leader has taken over. */
    record Keeper(long number, long term) implements Snapshot {}

    /** The clock of the {@link SilentSessions}, unless it shows 0. */
    record Clock(long reading) implements Snapshot {}

    /** One of the {@link SilentSessions}. */
    record Silence(long session, long since) implements Snapshot {}

    /** A session. Its ephemeral znodes are among the znodes. */
    record Client(long id, String password, int timeout, long connection, long written) implements Snapshot {}

    /**
     * A znode.
     *
     * @param depth the number of znodes above it
     * @param lifetime the {@link Lifetime#code}
     */
    record Znode(
            int depth,
            String name,
            Optional<String> data,
            List<Acl> acl,
            long lifetime,
            long czxid,
            long ctime,
            long mzxid,
            long mtime,
            int version,
            int aversion,
            int created,
            long pzxid)
            implements Snapshot {
        private Znode(int depth, String name, Node node, Content content) {
            this(
                    depth,
                    name,
                    content.data(),
                    content.acl(),
                    content.lifetime().code(),
                    content.czxid(),
                    content.ctime(),
                    content.mzxid(),
                    content.mtime(),
                    content.version(),
                    content.aversion(),
                    node.created(),
                    node.pzxid());
        }

        Content content() {
            return new Content(data, acl, Lifetime.of(lifetime), czxid, ctime, mzxid, mtime, version, aversion);
        }
    }

    /** Writes a state, without the need to have the whole snapshot in memory. Equal states have equal snapshots. */
    static void write(State s, Consumer<Snapshot> out) {
        record Place(int depth, String name, Node node) {}

        out.accept(new Start(s.zxid(), s.digest()));
        if (s.sessions().keeper() != 0) {
            out.accept(new Keeper(s.sessions().keeper(), s.sessions().term()));
        }
        s.sessions()
                .byId()
                .forEach((id, session) -> out.accept(new Client(
                        id, session.password(), session.timeout(), session.connection(), session.written())));
        SilentSessions silent = s.sessions().silent();
        if (silent.clock() != 0) {
            out.accept(new Clock(silent.clock()));
        }
        silent.since().forEach((session, since) -> out.accept(new Silence(session, since)));
        // Not recursive, because the tree may be deeper than the stack.
        Deque<Place> next = new ArrayDeque<>();
        next.push(new Place(0, "", s.tree().root()));
        while (!next.isEmpty()) {
            Place place = next.pop();
            out.accept(new Znode(
                    place.depth(), place.name(), place.node(), place.node().content()));
            place.node()
                    .children()
                    .descendingMap()
                    .forEach((name, child) -> next.push(new Place(place.depth() + 1, name, child)));
        }
    }
}
