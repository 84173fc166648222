package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.Path;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Watches;
import dev.quorate.zookeeper.Watches.Event;
import dev.quorate.zookeeper.Watches.Fired;
import dev.quorate.zookeeper.Watches.Resumed;
import java.util.List;

/** Bugs of watches. */
@Planted(
        in = Watches.class,
        spec = "watches",
        simulate = {})
public final class WatchBugs {
    private WatchBugs() {}

    @Bug(
            value = "The event of a recursive watch names the path of the watch, not the znode that has changed.",
            method = "fire",
            model = "watches/path-of-watch",
            seen = "ClickHouse/ClickHouse#115475 recursive watches report the wrong path, which corrupts caches")
    public static <C> Fired<C> pathOfWatch(Original<Fired<C>> fire, Watches<C> watches, Change change) {
        Fired<C> fired = fire.call(change);
        return new Fired<>(
                fired.watches(),
                fired.events().stream()
                        .map(event -> new Event<>(
                                event.connection(),
                                new Change(change.kind(), pathOf(watches, event.connection(), change), change.acl())))
                        .toList());
    }

    /** The path of the client's recursive watch on a changed znode. */
    private static <C> String pathOf(Watches<C> watches, C connection, Change change) {
        String path = change.path();
        while (!path.equals(Path.ROOT)) {
            path = Path.parent(path);
            if (watches.contains(connection, path, Watches.Type.RECURSIVE)) {
                return path;
            }
        }
        return change.path();
    }

    @Bug(value = "A one-time watch fires again and again.", method = "fire", model = "watches/fires-again")
    public static <C> Fired<C> firesAgain(Original<Fired<C>> fire, Watches<C> watches, Change change) {
        return new Fired<>(watches, fire.call(change).events());
    }

    @Bug(
            value = "A client comes back, and its watches are set again as if nothing had happened.",
            method = "resume",
            model = "watches/forgotten-event")
    public static <C> Resumed<C> forgottenEvent(
            Original<Resumed<C>> resume,
            C connection,
            State s,
            long seen,
            List<String> data,
            List<String> absent,
            List<String> children) {
        return resume.call(connection, s, Long.MAX_VALUE, data, absent, children);
    }
}
