package dev.quorate.suite.bugs;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/** All bugs that can be planted in the code. Tests, simulations and {@code quorate bugs} take them from here. */
public final class BugCatalog {
    private static final List<String> CLASSES = List.of(
            "dev.quorate.raft.RaftBugs",
            "dev.quorate.raft.complete.RaftCompleteBugs",
            "dev.quorate.paxos.basic.BasicPaxosBugs",
            "dev.quorate.paxos.multi.MultiPaxosBugs",
            "dev.quorate.paxos.complete.MultiPaxosCompleteBugs",
            "dev.quorate.paxos.fast.FastPaxosBugs",
            "dev.quorate.zab.complete.ZabCompleteBugs",
            "dev.quorate.zab.election.ElectionBugs",
            "dev.quorate.zab.zookeeper.ZooKeeperBugs",
            "dev.quorate.replication.abd.AbdBugs",
            "dev.quorate.replication.majority.MajorityRegisterBugs",
            "dev.quorate.replication.primarybackup.PrimaryBackupBugs",
            "dev.quorate.replication.gossip.GossipBugs",
            "dev.quorate.replication.gossip.GossipVectorBugs",
            "dev.quorate.replication.dnscache.DnsCacheBugs",
            "dev.quorate.kv.SessionBugs",
            "dev.quorate.zookeeper.TreeBugs",
            "dev.quorate.zookeeper.WatchBugs",
            "dev.quorate.etcd.EtcdBugs",
            "dev.quorate.etcd.EtcdWatchBugs",
            "dev.quorate.forwarding.ForwardingBugs");

    private BugCatalog() {}

    /** All bugs, by protocol. */
    public static List<KnownBug> all() {
        return Stream.concat(
                        CLASSES.stream().map(BugCatalog::named),
                        server().stream().flatMap(server -> server.families().stream()))
                .flatMap(family -> Arrays.stream(family.getDeclaredMethods())
                        .filter(method -> method.isAnnotationPresent(Bug.class))
                        .map(KnownBug::of)
                        .sorted(Comparator.comparing(KnownBug::name)))
                .toList();
    }

    /** The bug with this name, such as {@code raft/forgotten-vote}. */
    public static Optional<KnownBug> find(String name) {
        return all().stream().filter(bug -> bug.name().equals(name)).findFirst();
    }

    /** The bugs of the server, if it is on the class path. */
    static Optional<ServerBugs> server() {
        return ServiceLoader.load(ServerBugs.class).findFirst();
    }

    private static Class<?> named(String type) {
        try {
            return Class.forName(type);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
