package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Planted;
import dev.quorate.etcd.Watch;
import dev.quorate.etcd.Watches;
import java.util.Collection;
import java.util.OptionalLong;

/** Bugs of etcd's watches. */
@Planted(
        in = Watches.class,
        spec = "etcd-watches",
        simulate = {})
public final class EtcdWatchBugs {
    private EtcdWatchBugs() {}

    @Bug(
            value =
                    "A progress notification names the server's revision, although the client has not received all events.",
            method = "progress",
            model = "etcd-watches/progress",
            seen = "etcd-io/etcd#15220 requested progress notifications are ahead of the events")
    public static <W> OptionalLong progress(Watches<W> watches, Collection<W> ids) {
        return OptionalLong.of(watches.revision());
    }

    @Bug(
            value = "A watch that has kept up does not know what was sent. Later, it sends old events again.",
            method = "get",
            model = "etcd-watches/back-in-time",
            seen = "etcd-io/etcd#15271 watches travel back in time when a server that was cut off gets a snapshot")
    public static <W> Watch backInTime(Watches<W> watches, W id) {
        return watches.byId().get(id);
    }

    @Bug(
            value = "A client that waits for a future revision is told the present one, and continues from there.",
            method = "progress",
            model = "etcd-watches/future",
            seen = "etcd-io/etcd#20221 a watch on a future revision receives old events or notifications")
    public static <W> OptionalLong future(Watches<W> watches, Collection<W> ids) {
        return watches.byId().keySet().containsAll(ids) ? OptionalLong.of(watches.revision()) : OptionalLong.empty();
    }
}
