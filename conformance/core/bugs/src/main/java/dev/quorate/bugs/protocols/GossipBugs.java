package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.replication.gossip.Gossip;
import dev.quorate.replication.gossip.Message;
import dev.quorate.replication.gossip.Message.Exchange;
import dev.quorate.replication.gossip.Message.Request;
import dev.quorate.replication.gossip.Message.Update;
import dev.quorate.replication.gossip.Node;
import dev.quorate.replication.gossip.Stamp;
import dev.quorate.replication.gossip.Stamp.Timestamp;
import dev.quorate.replication.gossip.Version;
import java.util.HashSet;
import java.util.Set;

/** Bugs of gossip with timestamps. */
@Planted(in = Gossip.class, spec = "gossip", simulate = "3 chaos stragglers=0.3 clients=8 think=20 crash-every=100")
public final class GossipBugs {
    private GossipBugs() {}

    @Bug(
            value = "A restarted node forgets its copy.",
            method = "durable",
            model = "gossip/forget-timestamp",
            seen = "cockroachdb/cockroach#30016 others ignore the news of a restarted node as outdated")
    public static Node forgottenCopy(Node s) {
        return new Node(Set.of());
    }

    @Bug(
            value = "A node replaces its copy by each copy that arrives.",
            method = "merge",
            in = Version.class,
            model = "gossip/last-arrival")
    public static Set<Version> lastCopyWins(Set<Version> one, Set<Version> other) {
        return other.isEmpty() ? one : other;
    }

    @Bug(
            value = "Nodes keep versions that are outdated.",
            method = "merge",
            in = Version.class,
            model = "gossip/keep-all",
            seen = "basho/riak_kv#746 values that were replaced count as concurrent, and stay")
    public static Set<Version> outdatedVersions(Set<Version> one, Set<Version> other) {
        Set<Version> all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }

    @Bug(
            value = "A new timestamp ignores those of other nodes, so a new write can be lost to an old one.",
            method = "write",
            model = "gossip/skewed-clock",
            seen = {
                "scylladb/scylladb#10966 an earlier write replaces a later one, because a clock is ahead",
                "AppScale/gts#2330 the same"
            })
    public static Step<Node, Message> slowClock(Original<Step<Node, Message>> write, NodeId n, Node s, Command v) {
        Set<Version> own = new HashSet<>(s.versions());
        own.removeIf(version -> !((Timestamp) version.stamp()).node().equals(n));
        return write.call(n, new Node(own), v);
    }

    @Bug(
            value = "Two writes with the same counter count as equally new, so copies never become equal.",
            method = "isOlderThan",
            in = Timestamp.class,
            seen = {
                "cockroachdb/cockroach#168541 two clusters keep different rows",
                "garden-co/jazz#389 two clients keep different values"
            })
    public static boolean unbrokenTie(Timestamp one, Stamp other) {
        return one.counter() < ((Timestamp) other).counter();
    }

    @Bug(value = "A node does not answer requests.", method = "handleRequest", model = "gossip/never-answers")
    public static Step<Node, Message> silentNode(NodeId n, Node s, Request m) {
        return Step.to(s);
    }

    @Bug(value = "A node answers with the copy that it had before the exchange.", method = "handleExchange")
    public static Step<Node, Message> oldAnswer(Original<Step<Node, Message>> handle, NodeId n, Node s, Exchange m) {
        return new Step<>(handle.call(n, s, m).state(), Set.of(new Update(n, m.from(), s.versions())));
    }

    @Bug(value = "A node sends an empty copy.", method = "push")
    public static Step<Node, Message> emptyPush(NodeId n, Node s, NodeId p) {
        return p.equals(n) ? Step.to(s) : new Step<>(s, Set.of(new Update(n, p, Set.of())));
    }
}
