package dev.quorate.zookeeper;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Estimates the memory that only an old state has after a transaction. A slow snapshot of that state keeps it alive. */
public final class DroppedBytes {
    /** The memory of the copy of a znode, which shares the name and the content. */
    private static final int COPY = 176;

    /** The memory of a content, besides its data and its access control list. */
    private static final int CONTENT = 144;

    /**
     * Copies of znodes with this many descendants are not counted. Nearly every write copies such a znode, but an old
     * state holds only a few of them.
     */
    private static final int MANY = 4096;

    private final Tree before;
    private final Tree after;
    private final long held;
    private final Set<Node> copied = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private final Set<String> replaced = new HashSet<>();

    private DroppedBytes(Tree before, Tree after, long held) {
        this.before = before;
        this.after = after;
        this.held = held;
    }

    /**
     * The estimate in bytes. It leaves out the sessions, and the nodes of the maps of children.
     *
     * @param held the zxid of the old state. It lacks what was written later
     */
    public static long of(State before, State after, Transaction transaction, Outcome outcome, long held) {
        if (before.tree().root().summary().equals(after.tree().root().summary())) {
            return 0;
        }
        DroppedBytes dropped = new DroppedBytes(before.tree(), after.tree(), held);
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
        Content old = line.getLast().content();
        if (old.czxid() > held) {
            return 0;
        }
        Summary whole = Summary.of(old, 0);
        return byCopying(line)
                + after.get(path)
                        .map(Node::content)
                        .filter(now -> now.czxid() == old.czxid())
                        .map(now -> (now.aversion() == old.aversion() ? 0 : CONTENT + whole.acls())
                                + (now.mzxid() == old.mzxid() || old.mzxid() > held ? 0 : CONTENT + whole.data()))
                        .orElseGet(() -> State.bytes(whole.named(path)) - COPY);
    }

    /** A write since the old state has copied its znode, and all above it. */
    private long byCopying(List<Node> line) {
        long bytes = 0;
        for (int i = line.size() - 1; i >= 0; i--) {
            Node node = line.get(i);
            if (Math.max(node.content().mzxid(), node.pzxid()) > held
                    || node.summary().znodes() >= MANY
                    || !copied.add(node)) {
                break;
            }
            bytes += COPY;
        }
        return bytes;
    }
}
