package dev.quorate.zookeeper;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Estimates the memory that only the state before a transaction has. A slow snapshot of that state keeps it alive. */
public final class DroppedBytes {
    /** The memory of the copy of a znode, which shares the name and the content. */
    private static final int COPY = 176;

    /**
     * The copy of a znode with this many below it does not count. Nearly every write makes one, but an old state has few such znodes.
     */
    private static final int MANY = 4096;

    private final Tree before;
    private final Tree after;
    private final Set<Node> copied = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private final Set<String> replaced = new HashSet<>();

    private DroppedBytes(Tree before, Tree after) {
        this.before = before;
        this.after = after;
    }

    /** The estimate in bytes. It leaves out the sessions, and the nodes of the maps of children. */
    public static long of(State before, State after, Transaction transaction, Outcome outcome) {
        if (before.tree().root().summary().equals(after.tree().root().summary())) {
            return 0;
        }
        DroppedBytes dropped = new DroppedBytes(before.tree(), after.tree());
        long bytes = transaction instanceof Transaction.Write write ? dropped.byAcls(write.operation()) : 0;
        for (Change change : outcome.changes()) {
            bytes += switch (change.kind()) {
                case CREATED -> 0;
                case CHILDREN_CHANGED -> dropped.byCopying(before.tree().lineTo(change.path()));
                case DATA_CHANGED, DELETED -> dropped.byReplacing(change.path());
            };
        }
        return bytes;
    }

    /** Nobody can watch an access control list, so no change tells of a new one. */
    private long byAcls(Operation operation) {
        if (operation instanceof Operation.Multi multi) {
            return multi.operations().stream().mapToLong(this::byAcls).sum();
        }
        return operation instanceof Operation.SetAcl set ? byReplacing(set.path()) : 0;
    }

    private long byReplacing(String path) {
        List<Node> line = before.lineTo(path);
        if (line.isEmpty() || !replaced.add(path)) {
            return 0;
        }
        int last = line.size() - 1;
        Content old = line.get(last).content();
        Summary lost = after.get(path)
                .map(Node::content)
                .filter(now -> now.czxid() == old.czxid())
                .map(now -> Summary.of(changedPart(old, now), 0))
                .orElseGet(() -> Summary.of(old, 0).named(path));
        return State.bytes(lost) + byCopying(line.subList(0, last));
    }

    /** The old content of a znode, without what its new content shares. */
    private static Content changedPart(Content old, Content now) {
        return Content.created(
                now.mzxid() == old.mzxid() ? Optional.empty() : old.data(),
                now.aversion() == old.aversion() ? Acl.OPEN : old.acl(),
                new Lifetime.Persistent(),
                0,
                0);
    }

    private long byCopying(List<Node> line) {
        long bytes = 0;
        for (Node node : line) {
            bytes += node.summary().znodes() < MANY && copied.add(node) ? COPY : 0;
        }
        return bytes;
    }
}
