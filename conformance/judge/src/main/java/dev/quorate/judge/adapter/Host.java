package dev.quorate.judge.adapter;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The world around one node. The node reports here what it does, in the order in which it does it. It may do so from
 * any thread, but only while the judge is calling its {@link Adapter}.
 */
public interface Host {
    /** The number of this node. */
    int id();

    /** All nodes of this run. Those that are not {@link #voters} wait until a leader adds them. */
    List<Integer> nodes();

    /** The voters with which the cluster begins. */
    List<Integer> voters();

    /** A random number that all nodes of a run share. Use it to vary settings, such as the size of a batch. */
    long seed();

    /** The random numbers of this node, such as for election timeouts. */
    Random random();

    /** An object that all nodes of a run share. The first node that asks creates it. */
    <T> T shared(Class<T> type, Supplier<T> create);

    /**
     * The node sends a message.
     *
     * @param message the library's own object, which the judge only carries. It may be delivered late or more than
     *     once, so neither sender nor receiver may change it
     * @param summary what the receiver will take the message to mean
     */
    void send(int to, Object message, Summary summary);

    /** The node has written to its disk. */
    void stored(Write write);

    /** The node has applied a client's command. Other entries, such as no-ops, are not reported. */
    void applied(long index, String command);

    /**
     * The library has told a client that its command has succeeded. Report this from the client's callback, and not from the state machine.
     *
     * @param index where the library says that the command is. If it does not say so, let the state machine return the index as its result
     */
    void succeeded(long index, String command);

    /** The library has told a client that its command will never be applied. An unknown outcome, such as a timeout, is not reported. */
    void refused(String command);

    /**
     * The node's state machine has loaded a snapshot, or has found its state on disk after a restart.
     *
     * @param index the index of the last command in that state. Keep it in the state itself, so that a wrong snapshot
     *     shows
     */
    void restored(long index);

    /**
     * The node has answered a read.
     *
     * @param index the index of the last command in the state that it has read; 0 if there is no command yet
     */
    void answered(int id, long index);
}
