package dev.quorate.judge.adapter;

import java.util.Set;

/**
 * One node of the implementation that is judged.
 *
 * <p>The judge calls one method of one node at a time. The node does all the work that follows from it, tells its
 * {@link Host} what it has done, and returns. It must be deterministic: it has no clock but {@link #tick}, no network
 * but the host, and no randomness but the host's.
 *
 * <p>A node may ignore any request of a client or an operator, for example because it does not lead. The judge calls
 * a method with a default only if the {@link #traits} declare its feature. An exception ends the run, and is reported
 * as a crash.
 */
public interface Adapter {
    /** Starts a node with an empty disk. The judge does so for every node, in every run. */
    interface Factory {
        /** Returns the new node. It must report to this host all that it does. */
        Adapter start(Host host) throws Exception;
    }

    /** What the implementation can do, and what its network promises. The judge asks before the first run. */
    default Traits traits() {
        return Traits.of(Traits.Delivery.DATAGRAMS, Traits.Feature.RESTARTS);
    }

    /** Advances the node's clock by about one heartbeat interval. Draw election timeouts from at least four values between 3 and 10 ticks. */
    void tick() throws Exception;

    /** A message arrives. It is the object that the sender gave to {@link Host#send}. */
    void receive(int from, Object message) throws Exception;

    /** A client submits a command, such as {@code c7}. */
    void propose(String command) throws Exception;

    /** The node crashes, and starts again with what is on its disk. */
    default void restart() throws Exception {
        throw missing("restart");
    }

    /** A client asks for a linearizable read that relies on no clock. See {@link Host#answered}. */
    default void read(int id) throws Exception {
        throw missing("read");
    }

    /** A client asks for a linearizable read that may rely on a lease. In such runs, all nodes tick together. */
    default void leaseRead(int id) throws Exception {
        throw missing("leaseRead");
    }

    /** The node should take a snapshot, and compact its log. */
    default void snapshot() throws Exception {
        throw missing("snapshot");
    }

    /** The node should hand its leadership to another one. */
    default void transfer(int peer) throws Exception {
        throw missing("transfer");
    }

    /** The node should make a node a voter, or take a step towards that, such as making it a learner. */
    default void add(int peer) throws Exception {
        throw missing("add");
    }

    /** The node should remove a node from the cluster, which may be itself. */
    default void remove(int peer) throws Exception {
        throw missing("remove");
    }

    /** The node can now reach exactly these nodes, itself included. See {@link Traits.Delivery#VIEWS}. */
    default void view(Set<Integer> reachable) throws Exception {
        throw missing("view");
    }

    /** The run is over. Releases threads and files. */
    default void close() throws Exception {}

    private UnsupportedOperationException missing(String method) {
        return new UnsupportedOperationException("the traits of the adapter need a method " + method);
    }
}
