package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.LinearizableReads.Rounds;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Watches;
import dev.quorate.etcd.Watches.Advanced;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftReplicatedLog;
import dev.quorate.raft.complete.RaftTiming;
import dev.quorate.raft.complete.Role;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.AppliedState.Mark;
import dev.quorate.server.replica.ClientRequests;
import dev.quorate.server.replica.ProtocolDriver;
import dev.quorate.server.replica.Readers;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.snapshots.StateFormat;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/** Bugs of a replica, around the core of its protocol. */
@Planted(in = ProtocolDriver.class, spec = "server", simulate = "raft")
public final class ReplicaBugs {
    private static final Map<Request.Range, Answer.Found> FIRST_FOUND = new HashMap<>();
    private static final Map<Readers<?, ?>, List<Consumer<Reply>>> ROUNDS = new HashMap<>();

    private static final Set<RaftTiming> HAVE_LED = Collections.newSetFromMap(new WeakHashMap<>());

    private ReplicaBugs() {}

    @Bug(
            value = "Messages leave before what they promise is on disk.",
            method = "mayStayUnsynced",
            seen = "robustmq/robustmq#2039 votes and entries are confirmed while RocksDB still has them in memory")
    public static long sentBeforeSync(Status after, boolean hasOtherRecord) {
        return Integer.MAX_VALUE;
    }

    @Bug(
            value = "After a compaction, watches get an event again.",
            in = Watches.class,
            method = "advance",
            simulate = "raft zookeeper=0 watchers=2")
    public static <W> Advanced<W> repeatedEvent(Original<Advanced<W>> advance, Watches<W> watches, State s) {
        Advanced<W> right = advance.call(s);
        Watches<W> next = right.watches();
        long revision = s.store().compacted() == watches.revision() ? watches.revision() : next.revision();
        return new Advanced<>(new Watches<>(revision, next.byId(), next.byPrefix()), right.events(), right.compacted());
    }

    @Bug(value = "A leader counts its own copy of a command before that is on disk.", method = "mayStayUnsynced")
    public static long committedBeforeSync(Original<Long> unsynced, Status after, boolean hasOtherRecord) {
        return unsynced.call(new Status(after.term(), after.leader(), 0, 0, after.lastIndex(), false), hasOtherRecord);
    }

    @Bug(
            value = "After a disk error, a replica goes on with what it could not write.",
            method = "takeBack",
            simulate = "raft disk-fault-every=500",
            seen = "apache/zookeeper#2268 ZOOKEEPER-4882: the memory of a server is ahead of its disk")
    public static void keptAfterDiskError(ProtocolDriver<?, ?, ?> driver) {}

    @Bug(value = "A replica answers reads although it was deposed.", method = "rounds", in = RaftReplicatedLog.class)
    public static Rounds deposedReader(Original<Rounds> rounds, Node state) {
        Rounds right = rounds.call(state);
        return new Rounds(right.term(), right.begun(), right.begun());
    }

    @Bug(value = "A former leader never stands for election again.", method = "due", in = RaftTiming.class)
    public static List<Event> retiredLeader(
            Original<List<Event>> due, RaftTiming timing, NodeId node, int timer, Node state) {
        if (state.role() == Role.LEADER) {
            HAVE_LED.add(timing);
        }
        return due.call(node, timer, state).stream()
                .filter(event -> !(event instanceof Event.Timeout && HAVE_LED.contains(timing)))
                .toList();
    }

    @Bug(
            value = "A server gives all clients the keys that its first reader has found.",
            method = "range",
            in = Reads.class,
            simulate = "raft zookeeper=0")
    public static Answer staleReader(Original<Answer> range, State state, Request.Range request) {
        Answer.Found now = (Answer.Found) range.call(state, request);
        Answer.Found first = FIRST_FOUND.computeIfAbsent(request, any -> now);
        return new Answer.Found(now.revision(), first.keys(), first.count(), first.more());
    }

    @Bug(value = "A read joins a round of confirmations that began before it.", method = "add", in = Readers.class)
    public static void lateReader(Original<Void> add, Readers<?, ?> readers, Consumer<Reply> reply) {
        List<Consumer<Reply>> round = ROUNDS.computeIfAbsent(readers, any -> new ArrayList<>());
        round.add(reply);
        if (round.size() == 1) {
            Consumer<Reply> all = answer -> ROUNDS.remove(readers).forEach(each -> each.accept(answer));
            add.call(all);
        }
    }

    @Bug(
            value = "A leader answers reads before it has applied all committed entries.",
            method = "answer",
            in = ClientRequests.class,
            simulate = "raft applied=1 backlog=300 partition-every=1000 delay=0.2 clients=6 think=15")
    public static void laggingReader(Original<Void> answer, ClientRequests<?, ?> requests, boolean current) {
        answer.call(true);
    }

    @Bug(
            value = "A snapshot claims to contain one entry more than it does.",
            method = "mark",
            in = AppliedState.class,
            seen = "apache/zookeeper#606 ZOOKEEPER-3127: a snapshot contains only a part of its last transaction")
    public static Mark<State> snapshotAhead(Original<Mark<State>> mark, AppliedState<State, ?> applied) {
        Mark<State> right = mark.call();
        return new Mark<>(right.index() + 1, right.snapshot(), right.machine());
    }

    @Bug(value = "After a snapshot, a replica skips the next entry.", method = "restore", in = AppliedState.class)
    public static void skippedEntry(
            Original<Void> restore, AppliedState<State, ?> applied, long index, SnapshotFile<State> snapshot) {
        restore.call(index + 1, snapshot);
    }

    @Bug(
            value = "A replica installs a snapshot, and keeps an empty store.",
            method = "restore",
            in = AppliedState.class,
            simulate = "raft zookeeper=0",
            seen = "NodeDB-Lab/nodedb#162 snapshots are sent without data")
    public static void emptyStore(
            Original<Void> restore, AppliedState<State, ?> applied, long index, SnapshotFile<State> snapshot) {
        restore.call(index, new SnapshotFile<>(snapshot.header(), new EtcdMachine().initial()));
    }

    @Bug(
            value = "A log is compacted before its snapshot is on disk.",
            method = "write",
            in = SnapshotStore.class,
            seen = "nats-io/nats-server#8425 the data that replaces the log is not flushed yet")
    public static void unwrittenSnapshot(StateFormat<?> machine, SnapshotFile<?> snapshot) {}

    @Bug(
            value = "A replica is woken only if its mailbox seems to have been empty.",
            method = "wake",
            in = Mailbox.class,
            seen = "apache/zookeeper#1877 ZOOKEEPER-4537: a thread is not woken, because it seemed to be awake")
    public static void missedWakeUp(Original<Void> wake, Mailbox<?> mailbox) {
        if (mailbox.size() == 1) {
            wake.call();
        }
    }

    @Bug(
            value =
                    "A replica clears its mailbox after it has taken the items, and loses those that have just arrived.",
            method = "drain",
            in = Mailbox.class)
    public static void clearedMailbox(Original<Void> drain, Mailbox<?> mailbox, Collection<?> into, int most) {
        drain.call(into, most);
        drain.call(new ArrayList<>(), most);
    }
}
