package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Write;
import java.util.List;
import java.util.function.Consumer;

/**
 * Follows one run, and takes the steps of Raft's rules that explain it.
 *
 * <p>Each method throws a {@link Breach} if a guard forbids such a step, and an {@link IllegalArgumentException} if the
 * adapter's report makes no sense.
 */
public interface Monitor {
    /** The pattern of a breach that is no fault: the paper's joint consensus (§6) waits for no commit, but the proof needs one. */
    String EARLY_JOINT_CHANGE = "a joint change comes before the leader's first commit";

    /**
     * What a node has stored, for pictures.
     *
     * @param term its term
     * @param votedFor whom it supports in that term; 0 for nobody
     * @param log its log from index 1 on, with the entries that a snapshot has replaced
     */
    record Stored(long term, int votedFor, List<Entry> log) {}

    /**
     * A monitor for one run.
     *
     * @param notes receives the breaches after which the monitor can go on
     */
    static Monitor of(Config initial, Traits traits, Consumer<Breach> notes) {
        return new RaftMonitor(new RaftRules(initial), !traits.has(Traits.Design.NO_DISK), notes);
    }

    /** A monitor that believes the nodes, and never finds a breach. */
    static Monitor trusting(Config initial) {
        return new TrustingMonitor(initial);
    }

    /** A node has sent a message, whether or not it will arrive. */
    void sent(int from, int to, Summary message);

    /** A write while the node starts for the first time; see {@link Traits.Design#FIRST_ENTRIES}. */
    void storedAtStart(int node, Write write);

    /** A node has reported a write to its disk. */
    void stored(int node, Write write);

    /** A node has reported all facts of a step. This only notes a breach, and may follow one that was thrown. */
    void stepEnded(int node);

    /** A node has lost what was not on its disk. */
    void restarted(int node);

    /** The command at an index that a node treats as committed; empty for another kind of entry. */
    String committed(int node, long index);

    /** Whether an index counts as committed, even if no node knows that yet. */
    boolean isCommitted(long index);

    /** The configuration that is committed. */
    Config config();

    /** The configuration that the latest leader uses, which may not be committed. */
    Config leadersConfig();

    /** All configurations that have been in force at any leader, oldest first. */
    List<Config> configs();

    /** What a node has stored so far. */
    Stored storedAt(int node);
}
