package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.zookeeper.Changes.Report;
import dev.quorate.conformance.server.watches.zookeeper.Changes.Watch;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Request.Exists;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetChildren;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetData;
import dev.quorate.conformance.server.watches.zookeeper.Request.WatchTree;
import dev.quorate.zookeeper.Watches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks the view of one session: never an older state, and each change that it watches exactly once, before any reply
 * that shows the change.
 */
final class SessionOrder {
    private final Changes changes;
    private final Consumer<Problem> problems;

    /** The watches that have not fired. */
    private final Map<Watch, Pending> pending = new HashMap<>();

    /** Those whose znode has changed or will change, the earliest change first. */
    private final TreeSet<Pending> due = new TreeSet<>(
            Comparator.comparingLong((Pending one) -> one.change().orElseThrow().zxid())
                    .thenComparing(one -> one.watch().path())
                    .thenComparing(one -> one.watch().type()));

    private final List<TreeWatch> trees = new ArrayList<>();

    /** The zxid of the newest reply. */
    private long replied;

    /** The zxid of the newest event of this connection. A client that connects again does not report it to the server. */
    private long notified;

    /** Whether there has been no reply since the client has connected again. */
    private boolean returned;

    /**
     * A watch that has not fired.
     *
     * @param absent whether the client waits for the creation of the znode
     * @param change what the watch must report, if the znode changes
     */
    private record Pending(Watch watch, boolean absent, Optional<Report> change) {}

    SessionOrder(Changes changes, Consumer<Problem> problems) {
        this.changes = changes;
        this.problems = problems;
    }

    /** Checks the next observation of this session. */
    void add(int line, Observation observation) {
        if (observation instanceof Replied reply) {
            add(line, reply);
        } else if (observation instanceof Notified event) {
            add(line, event);
        } else if (observation instanceof Observation.Connected) {
            notified = 0;
            returned = true;
            trees.forEach(tree -> tree.reconnect(replied));
        }
    }

    private void add(int line, Replied reply) {
        long seen = Math.max(replied, notified);
        if (reply.zxid() < seen) {
            problems.accept(new Problem(
                    line,
                    reply.request() + " shows the state at zxid " + reply.zxid()
                            + ", but this client has already seen the one at " + seen));
        }
        while (!due.isEmpty() && change(due.first()).zxid() <= reply.zxid()) {
            Pending late = due.first();
            remove(late);
            if (returned && late.absent() && changes.isDeleted(late.watch().path(), reply.zxid())) {
                // The znode was created and deleted while the client was away. ZooKeeper does not report this.
                watch(late.watch(), true, reply.zxid());
            } else {
                problems.accept(new Problem(
                        line,
                        reply.request() + " shows the state at zxid " + reply.zxid()
                                + ", but the client watches "
                                + late.watch().path() + " and has received no event for "
                                + change(late).kind() + " at " + change(late).zxid()));
            }
        }
        for (TreeWatch tree : trees) {
            tree.advance(reply.zxid())
                    .ifPresent(text -> problems.accept(new Problem(
                            line, reply.request() + " shows the state at zxid " + reply.zxid() + ", but " + text)));
        }
        replied = Math.max(replied, reply.zxid());
        returned = false;
        boolean failed = Zxids.isFailure(reply.answer());
        if (reply.request() instanceof Exists exists && exists.watch()) {
            watch(new Watch(exists.path(), Watches.Type.DATA), failed, reply.zxid());
        } else if (reply.request() instanceof GetData get && get.watch() && !failed) {
            watch(new Watch(get.path(), Watches.Type.DATA), false, reply.zxid());
        } else if (reply.request() instanceof GetChildren get && get.watch() && !failed) {
            watch(new Watch(get.path(), Watches.Type.CHILDREN), false, reply.zxid());
        } else if (reply.request() instanceof WatchTree add) {
            trees.add(new TreeWatch(add.path(), changes, reply.zxid()));
        }
    }

    private static Report change(Pending late) {
        return late.change().orElseThrow();
    }

    private void watch(Watch watch, boolean absent, long zxid) {
        Pending added = new Pending(watch, absent, changes.next(watch, zxid));
        Optional.ofNullable(pending.get(watch)).ifPresent(this::remove);
        pending.put(watch, added);
        added.change().ifPresent(_ -> due.add(added));
    }

    private void remove(Pending one) {
        pending.remove(one.watch());
        one.change().ifPresent(_ -> due.remove(one));
    }

    private void add(int line, Notified event) {
        List<Pending> fired = List.of(Watches.Type.DATA, Watches.Type.CHILDREN).stream()
                .filter(type -> type.reports(event.kind()))
                .flatMap(type -> Optional.ofNullable(pending.get(new Watch(event.path(), type))).stream())
                .toList();
        List<TreeWatch> covering =
                trees.stream().filter(tree -> tree.covers(event)).toList();
        for (TreeWatch tree : covering) {
            tree.report(event).ifPresent(text -> problems.accept(new Problem(line, event + ", but " + text)));
        }
        if (fired.isEmpty() && covering.isEmpty()) {
            problems.accept(new Problem(line, event + ", but the client does not watch this, or no longer"));
        } else if (!fired.stream().allMatch(one -> explains(one, event))) {
            problems.accept(new Problem(
                    line,
                    event + ", but the next change that the client watches is "
                            + fired.get(0).change().map(Report::toString).orElse("unknown")));
        }
        if (event.zxid() > 0 && event.zxid() < Math.max(replied, notified)) {
            problems.accept(new Problem(
                    line, event + ", but this client has already seen the state at " + Math.max(replied, notified)));
        }
        notified = Math.max(notified, event.zxid());
        fired.forEach(this::remove);
    }

    private boolean explains(Pending one, Notified event) {
        if (event.zxid() <= 0) {
            // Something has happened while the client was away. The server only knows how the znode differs now.
            return returned && one.change().isPresent();
        }
        // While the client was away, the znode may have been created and deleted.
        Optional<Report> change = returned && one.absent() ? changes.next(one.watch(), event.zxid() - 1) : one.change();
        return change.equals(Optional.of(new Report(event.zxid(), event.kind())));
    }
}
