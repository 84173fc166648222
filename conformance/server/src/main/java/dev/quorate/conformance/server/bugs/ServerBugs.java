package dev.quorate.conformance.server.bugs;

import dev.quorate.suite.bugs.BugSource;
import java.util.List;

/** The bugs of the server and its state machines, and the layers that run whole servers. */
public final class ServerBugs implements BugSource {
    @Override
    public String module() {
        return "conformance/server";
    }

    @Override
    public List<Class<?>> families() {
        return List.of(
                TreeBugs.class,
                WatchBugs.class,
                EtcdBugs.class,
                EtcdWatchBugs.class,
                EtcdLockBugs.class,
                ReplicaBugs.class,
                RaftCodecBugs.class,
                DiskBugs.class,
                ConnectionBugs.class,
                ProgressBugs.class);
    }

    @Override
    public List<AddedLayer> layers() {
        return List.of(new BuggyReplicas(), new RaceLayer());
    }
}
