package dev.quorate.harness.simulation;

import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.kv.Answer;
import dev.quorate.kv.Entry;

/**
 * Connects clients to the protocol. It passes a request to a node, and replies when the protocol has completed it. Its
 * data about a node is lost when that node crashes.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 */
interface Frontend<S, E> {
    /** The running cluster, as a front end uses it. */
    interface Host<S, E> {
        /** The current state. */
        Cluster<S, E, ?, ?> cluster();

        /** Executes an event at a node. Returns false if that has no effect. */
        boolean submit(int node, E event);

        /** Sends something from one node to another outside of the protocol, unless it is lost on the way. */
        void pass(int from, int to, Runnable arrives);
    }

    /** The front end for the service that a protocol offers. The parameters are those of {@link LogFrontend}. */
    static <S, E> Frontend<S, E> of(Host<S, E> host, ReadMode reads, ReplicatedMachine machine, boolean snapshots) {
        return host.cluster().world().simulation().service() instanceof ClientService.Register<S, E> register
                ? new RegisterFrontend<>(host, register)
                : new LogFrontend<>(host, reads, machine, snapshots);
    }

    /** Receives the answer to a request. */
    interface Reply {
        /** For a store that does not number its versions. */
        long NO_VERSION = -1;

        /**
         * Sends the answer.
         *
         * @param version the version of the store that the request created or read
         */
        void send(Answer answer, long version);
    }

    /**
     * Passes a request to a node. Returns whether the node accepts it. If so, there will be one reply, unless the node
     * crashes.
     *
     * @param seen the latest version of the store that the client has seen
     */
    boolean takes(int node, Entry entry, long seen, Reply reply);

    /** Called after a node has taken a step. */
    void stepped(int node, S before, E event, S after);

    /** Called after a node has crashed. */
    void crashed(int node);
}
