package dev.quorate.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Lifetime.Ephemeral;
import dev.quorate.zookeeper.StateMachine.Applied;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Properties that hold after any transactions, in trees with hundreds of znodes. */
class StateMachineProperties {
    private static final int TRANSACTIONS = 2000;

    private static Map<String, Node> znodes(State s) {
        Map<String, Node> znodes = new TreeMap<>();
        add(znodes, Path.ROOT, s.tree().root());
        return znodes;
    }

    private static void add(Map<String, Node> znodes, String path, Node node) {
        znodes.put(path, node);
        node.children().forEach((name, child) -> add(znodes, Path.child(path, name), child));
    }

    private static State after(long seed) {
        RandomTransactions transactions = new RandomTransactions(seed);
        State s = StateMachine.initial();
        for (int i = 0; i < TRANSACTIONS; i++) {
            s = StateMachine.apply(s, transactions.next(s)).state();
        }
        return s;
    }

    @Property(tries = 8)
    void aSnapshotHasTheWholeState(@ForAll long seed) {
        State s = after(seed);
        List<Snapshot> parts = new ArrayList<>();
        Snapshot.write(s, parts::add);
        SnapshotReader reader = new SnapshotReader((Snapshot.Start) parts.get(0));
        parts.subList(1, parts.size()).forEach(reader::add);
        assertEquals(s, reader.end());
    }

    @Property(tries = 8)
    void theIndexesMatchTheTree(@ForAll long seed) {
        State s = after(seed);
        Set<String> ephemerals = new HashSet<>();
        s.sessions()
                .byId()
                .forEach((id, session) -> session.ephemerals().forEach(path -> {
                    assertEquals(
                            new Ephemeral(id),
                            s.tree().get(path).orElseThrow().content().lifetime());
                    ephemerals.add(path);
                }));
        Map<String, Node> znodes = znodes(s);
        assertTrue(znodes.size() > 50, "the tree is too small: " + znodes.keySet());
        znodes.forEach((path, node) -> {
            Lifetime lifetime = node.content().lifetime();
            assertEquals(lifetime instanceof Ephemeral, ephemerals.contains(path), path);
            assertEquals(
                    !(lifetime instanceof Ephemeral) && !(lifetime instanceof Lifetime.Persistent),
                    s.temporary().contains(path),
                    path);
        });
        assertEquals(znodes.size(), s.size());
    }

    /** The reported changes are exactly the differences between the trees, so no watch is missed. */
    @Property(tries = 8)
    void everyChangeIsReported(@ForAll long seed) {
        RandomTransactions transactions = new RandomTransactions(seed);
        State s = StateMachine.initial();
        for (int i = 0; i < TRANSACTIONS / 10; i++) {
            Transaction transaction = transactions.next(s);
            Applied applied = StateMachine.apply(s, transaction);
            State t = applied.state();
            assertEquals(s.zxid() + 1, t.zxid());
            Set<Object> reported = new HashSet<>();
            applied.outcome().changes().forEach(change -> reported.add(List.of(change.kind(), change.path())));
            Set<Object> actual = differences(znodes(s), znodes(t), t.zxid());
            assertTrue(reported.containsAll(actual), () -> transaction + " did not report " + actual + ": " + reported);
            if (!(transaction instanceof Transaction.Write write && write.operation() instanceof Operation.Multi)) {
                assertEquals(actual, reported, transaction::toString);
            }
            s = t;
        }
    }

    private static Set<Object> differences(Map<String, Node> before, Map<String, Node> after, long zxid) {
        Set<Object> differences = new HashSet<>();
        before.forEach((path, node) -> {
            if (!after.containsKey(path)) {
                differences.add(List.of(Kind.DELETED, path));
            }
        });
        after.forEach((path, node) -> {
            if (!before.containsKey(path)) {
                differences.add(List.of(Kind.CREATED, path));
            } else if (node.content().czxid() == zxid) {
                // One multi has deleted the znode and created it again.
                differences.add(List.of(Kind.DELETED, path));
                differences.add(List.of(Kind.CREATED, path));
            } else if (node.content().mzxid() == zxid) {
                differences.add(List.of(Kind.DATA_CHANGED, path));
            }
            if (node.pzxid() == zxid && node.content().czxid() != zxid) {
                differences.add(List.of(Kind.CHILDREN_CHANGED, path));
            }
        });
        return differences;
    }
}
