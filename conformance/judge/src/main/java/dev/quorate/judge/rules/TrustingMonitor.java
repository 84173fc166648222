package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Follows the logs and configurations of a run, and checks no rule. An entry is committed as soon as any node says so. */
final class TrustingMonitor implements Monitor {
    private final Config initial;
    private final List<StoredState> nodes;
    private final List<Config> configs = new ArrayList<>();
    private Log committed = new Log();
    private int leader = 1;
    private long term;

    /** The number of entries with which the cluster has begun. Their configurations lead up to the initial one. */
    private int firstEntries;

    TrustingMonitor(Config initial) {
        this.initial = initial;
        nodes = Stream.generate(() -> new StoredState(committed))
                .limit(Traits.MAX_NODES)
                .toList();
        configs.add(initial);
    }

    private StoredState node(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void sent(int from, int to, Summary message) {
        if (message instanceof Summary.FromLeader m && m.term() > term) {
            term = m.term();
            leader = from;
        }
        if (message instanceof RaftFacts.AppendEntries m) {
            noteConfigs(m.prevLogIndex() + 1, m.entries());
            commit(from, m.leaderCommit());
        } else if (message instanceof RaftFacts.Heartbeat m) {
            commit(from, m.leaderCommit());
        }
    }

    @Override
    public void storedAtStart(int node, Write write) {
        node(node).takeFirst(write);
        firstEntries = Math.max(firstEntries, node(node).log.length());
    }

    @Override
    public void stored(int node, Write write) {
        node(node)
                .take(write, Stream.concat(Stream.of(committed), nodes.stream().map(n -> n.log)));
        if (write instanceof Write.OfEntries w) {
            noteConfigs(w.index(), w.entries());
        } else if (write instanceof RaftFacts.StoreSnapshot w) {
            commit(node, w.lastIndex());
        }
    }

    private void noteConfigs(long firstIndex, List<Entry> entries) {
        configsIn(firstIndex, entries).forEach(config -> {
            if (!configs.contains(config)) {
                configs.add(config);
            }
        });
    }

    private Stream<Config> configsIn(long firstIndex, List<Entry> entries) {
        return entries.stream()
                .skip(Math.max(0, firstEntries + 1 - firstIndex))
                .flatMap(entry -> Config.in(entry).stream());
    }

    private Config latest(Log log) {
        return configsIn(1, log.after(0)).reduce(initial, (earlier, later) -> later);
    }

    private void commit(int node, long index) {
        if (Math.min(index, node(node).log.length()) > committed.length()) {
            committed = node(node).log.prefix(index);
        }
    }

    @Override
    public void stepEnded(int node) {}

    @Override
    public void restarted(int node) {
        node(node).log = node(node).disk;
    }

    @Override
    public String committed(int node, long index) {
        commit(node, index);
        return committed.prefix(index).last().command();
    }

    @Override
    public boolean isCommitted(long index) {
        return index <= committed.length();
    }

    @Override
    public Config config() {
        return latest(committed);
    }

    @Override
    public Config leadersConfig() {
        return latest(node(leader).log);
    }

    @Override
    public List<Config> configs() {
        return configs;
    }

    @Override
    public Stored storedAt(int node) {
        return node(node).view();
    }
}
