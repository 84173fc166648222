package dev.quorate.suite.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.machines.EtcdBugs;
import dev.quorate.bugs.machines.EtcdWatchBugs;
import dev.quorate.bugs.machines.ForwardingBugs;
import dev.quorate.bugs.machines.SessionBugs;
import dev.quorate.bugs.machines.TreeBugs;
import dev.quorate.bugs.machines.WatchBugs;
import dev.quorate.bugs.protocols.AbdBugs;
import dev.quorate.bugs.protocols.BasicPaxosBugs;
import dev.quorate.bugs.protocols.DnsCacheBugs;
import dev.quorate.bugs.protocols.ElectionBugs;
import dev.quorate.bugs.protocols.FastPaxosBugs;
import dev.quorate.bugs.protocols.GossipBugs;
import dev.quorate.bugs.protocols.GossipVectorBugs;
import dev.quorate.bugs.protocols.MajorityRegisterBugs;
import dev.quorate.bugs.protocols.MultiPaxosBugs;
import dev.quorate.bugs.protocols.MultiPaxosCompleteBugs;
import dev.quorate.bugs.protocols.PrimaryBackupBugs;
import dev.quorate.bugs.protocols.RaftBugs;
import dev.quorate.bugs.protocols.RaftCompleteBugs;
import dev.quorate.bugs.protocols.ZabCompleteBugs;
import dev.quorate.bugs.protocols.ZooKeeperBugs;
import dev.quorate.bugs.server.ConnectionBugs;
import dev.quorate.bugs.server.DiskBugs;
import dev.quorate.bugs.server.ProgressBugs;
import dev.quorate.bugs.server.RaftCodecBugs;
import dev.quorate.bugs.server.ReplicaBugs;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** All bugs that can be planted in the code. Tests, simulations and {@code quorate bugs} take them from here. */
public final class BugCatalog {
    private static final List<Class<?>> CLASSES = List.of(
            RaftBugs.class,
            RaftCompleteBugs.class,
            BasicPaxosBugs.class,
            MultiPaxosBugs.class,
            MultiPaxosCompleteBugs.class,
            FastPaxosBugs.class,
            ZabCompleteBugs.class,
            ElectionBugs.class,
            ZooKeeperBugs.class,
            AbdBugs.class,
            MajorityRegisterBugs.class,
            PrimaryBackupBugs.class,
            GossipBugs.class,
            GossipVectorBugs.class,
            DnsCacheBugs.class,
            SessionBugs.class,
            TreeBugs.class,
            WatchBugs.class,
            EtcdBugs.class,
            EtcdWatchBugs.class,
            ForwardingBugs.class,
            ReplicaBugs.class,
            RaftCodecBugs.class,
            DiskBugs.class,
            ConnectionBugs.class,
            ProgressBugs.class);

    private BugCatalog() {}

    /** All bugs, by protocol. */
    public static List<KnownBug> all() {
        return CLASSES.stream()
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
}
