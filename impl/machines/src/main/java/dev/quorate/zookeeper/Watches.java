package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Change.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The watches of the clients that are connected to one server. They are not replicated: a client that moves to another
 * server tells it what it watches ({@link #resume}). Immutable.
 *
 * <p>After each transaction, a server passes every {@link Change} to {@link #fire}, sends the events, and only then
 * answers anything that shows the change.
 *
 * @param <C> the type of a connection
 * @param byPath the watches of a path. Paths are sorted, because a client could choose many with one hash code
 * @param byConnection the paths that a connection watches
 */
public record Watches<C>(PSortedMap<String, PSet<Watches.Watch<C>>> byPath, PMap<C, PSet<String>> byConnection) {
    /** The kinds of changes that a watch reports. */
    public enum Type {
        /** Once: the znode is created, deleted, or has new data. */
        DATA,
        /** Once: the znode is deleted, or a child is created or deleted. */
        CHILDREN,
        /** All that DATA and CHILDREN report, again and again. */
        PERSISTENT,
        /** Again and again: the znode or one below it is created, deleted, or has new data. */
        RECURSIVE;

        boolean isOneTime() {
            return this == DATA || this == CHILDREN;
        }

        /** Whether a watch of this type on the changed znode itself reports such a change. */
        public boolean reports(Kind kind) {
            return switch (this) {
                case DATA, RECURSIVE -> kind != Kind.CHILDREN_CHANGED;
                case CHILDREN -> kind == Kind.CHILDREN_CHANGED || kind == Kind.DELETED;
                case PERSISTENT -> true;
            };
        }
    }

    /** A connection's watch on a path. */
    public record Watch<C>(C connection, Type type) {}

    /** An event for a client. Do not send it if the client may not read the znode: {@link Change#isVisibleTo}. */
    public record Event<C>(C connection, Change change) {}

    /**
     * The result of a change.
     *
     * @param watches the watches that remain
     * @param events at most one event for each connection
     */
    public record Fired<C>(Watches<C> watches, List<Event<C>> events) {}

    /**
     * The result of a client's return.
     *
     * @param watches with the client's watches, except for those that have fired
     * @param missed the events that the client has missed. Like all events, they are only for a client that may read the znode
     */
    public record Resumed<C>(Watches<C> watches, List<Change> missed) {}

    /** No watches. */
    public static <C> Watches<C> none() {
        return new Watches<>(TreePMap.empty(), HashTreePMap.empty());
    }

    public Watches<C> add(C connection, String path, Type type) {
        return new Watches<>(
                byPath.plus(path, watches(path).plus(new Watch<>(connection, type))),
                byConnection.plus(connection, paths(connection).plus(path)));
    }

    public Watches<C> remove(C connection, String path, Type type) {
        PSet<Watch<C>> rest = watches(path).minus(new Watch<>(connection, type));
        boolean watches = Stream.of(Type.values()).anyMatch(other -> rest.contains(new Watch<>(connection, other)));
        PSet<String> paths = watches ? paths(connection) : paths(connection).minus(path);
        return new Watches<>(
                rest.isEmpty() ? byPath.minus(path) : byPath.plus(path, rest),
                paths.isEmpty() ? byConnection.minus(connection) : byConnection.plus(connection, paths));
    }

    public boolean contains(C connection, String path, Type type) {
        return watches(path).contains(new Watch<>(connection, type));
    }

    /** Forgets a connection that was closed. */
    public Watches<C> close(C connection) {
        List<Watch<C>> own = Stream.of(Type.values())
                .map(type -> new Watch<>(connection, type))
                .toList();
        PSortedMap<String, PSet<Watch<C>>> rest = byPath;
        for (String path : paths(connection)) {
            PSet<Watch<C>> others = watches(path).minusAll(own);
            rest = others.isEmpty() ? rest.minus(path) : rest.plus(path, others);
        }
        return new Watches<>(rest, byConnection.minus(connection));
    }

    /** Reports a change to the connections that watch it, and removes the one-time watches that have reported it. */
    public Fired<C> fire(Change change) {
        Set<C> connections = new LinkedHashSet<>();
        Watches<C> rest = this;
        for (Watch<C> watch : watches(change.path())) {
            if (watch.type().reports(change.kind())) {
                connections.add(watch.connection());
                rest = watch.type().isOneTime() ? rest.remove(watch.connection(), change.path(), watch.type()) : rest;
            }
        }
        if (change.kind() != Kind.CHILDREN_CHANGED && !byPath.isEmpty()) {
            for (String path = change.path(); !path.equals(Path.ROOT); ) {
                path = nextToLookAt(path);
                watches(path).stream()
                        .filter(watch -> watch.type() == Type.RECURSIVE)
                        .forEach(watch -> connections.add(watch.connection()));
            }
        }
        return new Fired<>(
                rest,
                connections.stream()
                        .map(connection -> new Event<>(connection, change))
                        .toList());
    }

    /**
     * The nearest ancestor that may be watched. A copy of each one would cost depth times length. A watched ancestor is also a
     * prefix of the watched path that is sorted right before this one.
     */
    private String nextToLookAt(String path) {
        String before = Objects.requireNonNullElse(byPath.lowerKey(path), "");
        int common = 0;
        while (common < before.length() && before.charAt(common) == path.charAt(common)) {
            common++;
        }
        int slash = path.lastIndexOf('/', common);
        return slash > 0 ? path.substring(0, slash) : Path.ROOT;
    }

    /**
     * Takes over the one-time watches of a client that has moved to this server. A watch fires at once if its event has
     * happened meanwhile. Persistent watches are simply added again.
     *
     * @param s the state of this server
     * @param seen the last zxid that the client has seen
     * @param data the paths of znodes whose data the client watches
     * @param absent the paths that the client watches and where it has seen no znode
     * @param children the paths of znodes whose children the client watches
     */
    public Resumed<C> resume(
            C connection, State s, long seen, List<String> data, List<String> absent, List<String> children) {
        Watches<C> rest = this;
        List<Change> missed = new ArrayList<>();
        for (String path : data) {
            Optional<Change> event = missed(s, path, node -> node.content().mzxid() > seen, Kind.DATA_CHANGED);
            event.ifPresent(missed::add);
            rest = event.isPresent() ? rest : rest.add(connection, path, Type.DATA);
        }
        for (String path : absent) {
            Optional<Change> event = s.tree().get(path).map(node -> change(Kind.CREATED, path, node));
            event.ifPresent(missed::add);
            rest = event.isPresent() ? rest : rest.add(connection, path, Type.DATA);
        }
        for (String path : children) {
            Optional<Change> event = missed(s, path, node -> node.pzxid() > seen, Kind.CHILDREN_CHANGED);
            event.ifPresent(missed::add);
            rest = event.isPresent() ? rest : rest.add(connection, path, Type.CHILDREN);
        }
        return new Resumed<>(rest, List.copyOf(missed));
    }

    /** The change of a znode since the client has seen it. A deletion is no secret: anybody can ask whether a znode exists. */
    private static Optional<Change> missed(State s, String path, Predicate<Node> hasChanged, Kind kind) {
        Optional<Node> node = s.tree().get(path);
        return node.isEmpty()
                ? Optional.of(new Change(Kind.DELETED, path, Acl.OPEN))
                : node.filter(hasChanged).map(changed -> change(kind, path, changed));
    }

    private static Change change(Kind kind, String path, Node node) {
        return new Change(kind, path, node.content().acl());
    }

    private PSet<Watch<C>> watches(String path) {
        return byPath.getOrDefault(path, HashTreePSet.empty());
    }

    /** The paths that a connection watches. */
    public PSet<String> paths(C connection) {
        return byConnection.getOrDefault(connection, TreePSet.empty());
    }
}
