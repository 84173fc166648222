package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Summary;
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
    static Monitor of(Config initial, Consumer<Breach> notes) {
        return new RaftMonitor(new RaftRules(initial), notes);
    }

    void sent(int from, int to, Summary message);

    /** A write shows in {@link #storedAt} even if it breaks a rule, and after any breach: the harm needs its picture. */
    void stored(int node, Write write);

    /** A node has lost what was not on its disk. */
    void restarted(int node);

    /** The command at an index that a node treats as committed; empty for another kind of entry. */
    String committed(int node, long index);

    /** The configuration that is committed. */
    Config config();

    /** The configuration that the latest leader uses, which may not be committed. */
    Config leadersConfig();

    /** All configurations that have been in force at any leader, oldest first. */
    List<Config> configs();

    Stored storedAt(int node);
}
