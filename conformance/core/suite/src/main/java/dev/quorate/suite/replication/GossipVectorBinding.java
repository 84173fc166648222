package dev.quorate.suite.replication;

import dev.quorate.replication.gossip.Versioning;

/** Gossip with version vectors. They only change which of two versions is older. */
public final class GossipVectorBinding extends GossipBinding {
    public GossipVectorBinding() {
        super("gossip-vector", Versioning.VERSION_VECTOR);
    }
}
