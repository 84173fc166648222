package dev.quorate.zookeeper;

import dev.quorate.silence.SilentSessions;
import dev.quorate.zookeeper.Lifetime.Ephemeral;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Makes a state of the parts of a {@link Snapshot}: {@link #add} takes them one after the other, and {@link #end} returns
 * the state. Both throw an {@link IllegalArgumentException} if the snapshot is damaged.
 */
public final class SnapshotReader {
    private final long zxid;
    private final long digest;
    private final List<Snapshot.Keeper> kept = new ArrayList<>(1);
    private SilentSessions silent = SilentSessions.NONE;
    private final SortedMap<Long, Session> sessions = new TreeMap<>();

    /** The paths of the ephemeral znodes of each session, and under 0 those of other temporary znodes. */
    private final SortedMap<Long, List<String>> temporary = new TreeMap<>();

    /** The last znode, its parent, and so on up to the root. More children may follow. */
    private final Deque<Open> line = new ArrayDeque<>();

    private record Open(String name, Content content, int created, long pzxid, SortedMap<String, Node> children) {
        Node node() {
            return Node.of(content, created, pzxid, TreePMap.fromSortedMap(children));
        }
    }

    /** Starts a state. */
    public SnapshotReader(Snapshot.Start start) {
        zxid = start.zxid();
        digest = start.digest();
    }

    /** Adds the next part. */
    public void add(Snapshot next) {
        if (next instanceof Snapshot.Keeper keeper) {
            kept.add(keeper);
        } else if (next instanceof Snapshot.Clock clock) {
            silent = silent.at(clock.reading());
        } else if (next instanceof Snapshot.Silence silence) {
            silent = silent.with(silence.session(), silence.since());
        } else if (next instanceof Snapshot.Client client) {
            sessions.put(
                    client.id(),
                    new Session(
                            client.password(),
                            client.timeout(),
                            client.connection(),
                            client.written(),
                            TreePSet.empty()));
        } else if (next instanceof Snapshot.Znode znode
                && znode.depth() >= Math.min(line.size(), 1)
                && znode.depth() <= line.size()) {
            add(znode);
        } else {
            throw new IllegalArgumentException("unexpected in a snapshot: " + next.getClass());
        }
    }

    private void add(Snapshot.Znode znode) {
        close(znode.depth());
        Content content = znode.content();
        Optional<Open> parent = Optional.ofNullable(line.peek());
        if (!(content.lifetime() instanceof Lifetime.Persistent)) {
            long owner = content.lifetime() instanceof Ephemeral ephemeral ? ephemeral.session() : 0;
            temporary.computeIfAbsent(owner, none -> new ArrayList<>()).add(path(znode.name()));
        }
        Content shared = parent.map(open -> content.sharing(open.content)).orElse(content);
        line.push(new Open(znode.name(), shared, znode.created(), znode.pzxid(), new TreeMap<>()));
    }

    /** Completes the znodes at this depth and below. */
    private void close(int depth) {
        while (line.size() > Math.max(depth, 1)) {
            Open child = line.pop();
            line.element().children.put(child.name, child.node());
        }
    }

    /** Returns the state, after the last part. */
    public State end() {
        close(0);
        sessions.replaceAll((id, session) -> session.withEphemerals(paths(id)));
        Sessions all = Sessions.NONE;
        for (Snapshot.Keeper keeper : kept) {
            all = all.keep(keeper.number(), keeper.term());
        }
        for (var session : sessions.entrySet()) {
            all = all.with(session.getKey(), session.getValue());
        }
        if (!line.isEmpty()) {
            State s = new State(zxid, new Tree(line.element().node()), all.with(silent), paths(0));
            if (s.digest() == digest) {
                return s;
            }
        }
        throw new IllegalArgumentException("the snapshot does not match its digest");
    }

    /** The open znodes do not keep their paths: in a deep tree, those take far more memory than the tree. */
    private String path(String name) {
        StringBuilder path = new StringBuilder();
        line.descendingIterator()
                .forEachRemaining(open -> path.append(open.name).append('/'));
        return path.append(name).toString();
    }

    private PSortedSet<String> paths(long owner) {
        Collection<String> paths = temporary.getOrDefault(owner, List.of());
        return TreePSet.from(paths);
    }
}
