package dev.quorate.suite.bugs;

import dev.quorate.bugs.protocols.AbdBugs;
import dev.quorate.bugs.protocols.BasicPaxosBugs;
import dev.quorate.bugs.protocols.DnsCacheBugs;
import dev.quorate.bugs.protocols.ElectionBugs;
import dev.quorate.bugs.protocols.FastPaxosBugs;
import dev.quorate.bugs.protocols.ForwardingBugs;
import dev.quorate.bugs.protocols.GossipBugs;
import dev.quorate.bugs.protocols.GossipVectorBugs;
import dev.quorate.bugs.protocols.MajorityRegisterBugs;
import dev.quorate.bugs.protocols.MultiPaxosBugs;
import dev.quorate.bugs.protocols.MultiPaxosCompleteBugs;
import dev.quorate.bugs.protocols.PrimaryBackupBugs;
import dev.quorate.bugs.protocols.RaftBugs;
import dev.quorate.bugs.protocols.RaftCompleteBugs;
import dev.quorate.bugs.protocols.SessionBugs;
import dev.quorate.bugs.protocols.ZabCompleteBugs;
import dev.quorate.bugs.protocols.ZooKeeperBugs;
import java.util.List;

/** The bugs of the protocols. The core's layers need the specs, so {@link BugChecks} creates them. */
public final class CoreBugs implements BugSource {
    @Override
    public String module() {
        return "conformance/core/suite";
    }

    @Override
    public List<Class<?>> families() {
        return List.of(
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
                ForwardingBugs.class);
    }

    @Override
    public List<AddedLayer> layers() {
        return List.of();
    }
}
