package dev.quorate.conformance.server.bugs;

import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.Layer;
import java.util.List;
import java.util.Map;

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
                ReplicaBugs.class,
                RaftCodecBugs.class,
                DiskBugs.class,
                ConnectionBugs.class,
                ProgressBugs.class);
    }

    @Override
    public Map<Layer, LayerSearch> layers() {
        return Map.of(Layer.REPLICAS, new BuggyReplicas(Layer.REPLICAS), Layer.RACES, new BuggyReplicas(Layer.RACES));
    }
}
