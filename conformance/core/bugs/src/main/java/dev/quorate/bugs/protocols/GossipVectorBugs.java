package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.replication.gossip.Gossip;
import dev.quorate.replication.gossip.Message;
import dev.quorate.replication.gossip.Node;
import dev.quorate.replication.gossip.Stamp;
import dev.quorate.replication.gossip.Stamp.Vector;
import dev.quorate.replication.gossip.Version;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Bugs of gossip with version vectors. */
@Planted(
        in = Gossip.class,
        spec = "gossip-vector",
        simulate = "3 chaos stragglers=0.3 clients=8 think=20 crash-every=100")
public final class GossipVectorBugs {
    private GossipVectorBugs() {}

    @Bug(
            value = "A restarted node forgets its copy.",
            method = "durable",
            seen = "basho/riak_kv#679 a node that lost its copy counts from 1 again, and its write is lost")
    public static Node forgottenCopy(Node s) {
        return new Node(Set.of());
    }

    @Bug(value = "A write is not counted in its version vector.", method = "write")
    public static Step<Node, Message> uncountedWrite(Original<Step<Node, Message>> write, NodeId n, Node s, Command v) {
        return Step.to(written(write.call(n, s, v).state(), (node, count) -> node.equals(n) ? count - 1 : count));
    }

    @Bug(
            value = "A write is counted, but those that it replaces are not.",
            method = "write",
            model = "gossip-vector/own-entry")
    public static Step<Node, Message> ownEntryOnly(Original<Step<Node, Message>> write, NodeId n, Node s, Command v) {
        return Step.to(written(write.call(n, s, v).state(), (node, count) -> node.equals(n) ? count : 0));
    }

    @Bug(
            value = "All nodes count their writes in the same entry.",
            method = "write",
            model = "gossip-vector/shared-entry")
    public static Step<Node, Message> sharedEntry(Original<Step<Node, Message>> write, NodeId n, Node s, Command v) {
        Node t = write.call(n, s, v).state();
        Map<NodeId, Integer> counts = ((Vector) t.versions().iterator().next().stamp()).counts();
        NodeId first = counts.keySet().stream().min(NodeId::compareTo).orElseThrow();
        int all = counts.values().stream().mapToInt(count -> count).sum();
        return Step.to(written(t, (node, count) -> node.equals(first) ? all : 0));
    }

    private interface Count {
        int of(NodeId node, int count);
    }

    /** Changes the vector of a version that was just written. */
    private static Node written(Node s, Count change) {
        Version v = s.versions().iterator().next();
        Map<NodeId, Integer> counts = new HashMap<>(((Vector) v.stamp()).counts());
        counts.replaceAll(change::of);
        return new Node(Set.of(new Version(v.value(), new Vector(counts))));
    }

    @Bug(
            value = "Of two concurrent versions, only the one that arrives stays.",
            method = "merge",
            in = Version.class,
            model = "gossip-vector/drop-sibling")
    public static Set<Version> droppedSibling(Original<Set<Version>> merge, Set<Version> one, Set<Version> other) {
        Set<Version> arrived = new HashSet<>(merge.call(one, other));
        arrived.retainAll(other);
        return arrived.isEmpty() ? one : arrived;
    }

    @Bug(
            value = "A node picks one of two concurrent versions, which then claims to have seen both.",
            method = "merge",
            in = Version.class)
    public static Set<Version> pickedSibling(Original<Set<Version>> merge, Set<Version> one, Set<Version> other) {
        Set<Version> siblings = merge.call(one, other);
        if (siblings.size() < 2) {
            return siblings;
        }
        Map<NodeId, Integer> seen = new HashMap<>();
        siblings.forEach(
                v -> ((Vector) v.stamp()).counts().forEach((node, count) -> seen.merge(node, count, Math::max)));
        return Set.of(new Version(siblings.iterator().next().value(), new Vector(seen)));
    }

    @Bug(value = "One of two concurrent versions counts as older.", method = "isOlderThan", in = Vector.class)
    public static boolean concurrentIsOlder(Vector one, Stamp other) {
        Map<NodeId, Integer> others = ((Vector) other).counts();
        return one.counts().entrySet().stream().anyMatch(entry -> entry.getValue() < others.get(entry.getKey()));
    }
}
