package dev.quorate.judge;

import dev.quorate.core.NodeId;
import dev.quorate.judge.adapter.Traits;
import java.util.List;
import java.util.stream.IntStream;

/** Sets of nodes as the bits of a number: node n is bit n. */
final class NodeSet {
    private static final List<NodeId> NAMES = IntStream.rangeClosed(1, Traits.MAX_NODES)
            .mapToObj(n -> new NodeId("n" + n))
            .toList();

    private NodeSet() {}

    static NodeId name(int node) {
        return NAMES.get(node - 1);
    }

    static List<NodeId> names(int count) {
        return List.copyOf(NAMES.subList(0, count));
    }

    /** The nodes from 1 to {@code count}. */
    static int all(int count) {
        return (2 << count) - 2;
    }

    static int of(int node) {
        return 1 << node;
    }

    static int of(List<Integer> nodes) {
        return nodes.stream().mapToInt(NodeSet::of).reduce(0, (one, other) -> one | other);
    }

    static boolean has(int set, int node) {
        return (set >> node & 1) == 1;
    }

    static List<Integer> list(int set) {
        return IntStream.rangeClosed(1, Traits.MAX_NODES)
                .filter(node -> has(set, node))
                .boxed()
                .toList();
    }
}
