package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Outcome;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * How a {@link SimulatedClient} speaks to the servers: with an etcd lease, or in a ZooKeeper session. Callbacks may never be
 * called; the client has its own timeouts.
 */
interface ClientSession {
    /** The time after which a silent client loses its lease or session. It is the shortest that ZooKeeper's port allows. */
    long TIMEOUT = 4 * SECOND;

    /** How often a client sends a sign of life. */
    long KEEP_ALIVE = SECOND / 5;

    /** How a request has ended. */
    sealed interface Reply {}

    /** The request was executed. For a read, {@code revision} is the revision or zxid of the state that it has seen. */
    record Done(Outcome outcome, long revision) implements Reply {}

    /** The server says that the request has had no effect, and never will. */
    record NotDone() implements Reply {}

    record Unknown() implements Reply {}

    /** Uses another connection from now on. Opens a lease or session if the client has none. */
    void connect(ClientLink link, Runnable ready);

    /** Whether the protocol has a request for this operation. */
    boolean supports(Operation operation);

    void request(Operation operation, Consumer<Reply> answered);

    /** Sends a sign of life. The callback receives the time until which the client may rely on its lease or session. */
    void keepAlive(LongConsumer promised);

    /** The number of the lease or session; 0 if the client has none. */
    long id();

    /** Forgets the lease or session without closing it, like a client that crashes. */
    void abandon();

    /** Whether a lease or session exists in a replicated state. */
    boolean exists(long id, Object state);
}
