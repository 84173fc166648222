package dev.quorate.judge.rafts.jraft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A node's term, vote, log and snapshot, in memory. Each write is atomic and durable. */
final class Disk {
    /** Is told of each write. */
    interface Watcher {
        void termStored(long term, PeerId vote);

        /** From this index on, which is beyond the snapshot, the log consists of these entries. */
        void logStored(long index, List<LogEntry> entries);

        void snapshotStored(SnapshotMeta meta);
    }

    /** The files are empty, so a state machine keeps its state in their names. */
    record Snapshot(SnapshotMeta meta, Set<String> files) {}

    private static final LogEntryCodecFactory CODEC = LogEntryV2CodecFactory.getInstance();

    private final Watcher watcher;

    /** The snapshots that any node offers for download, by their URIs. */
    private final Map<String, Snapshot> offered;

    private final NavigableMap<Long, byte[]> log = new TreeMap<>();
    private long firstIndex = 1;
    private long term;
    private PeerId vote = PeerId.emptyPeer();
    private Snapshot snapshot;

    Disk(Watcher watcher, Map<String, Snapshot> offered) {
        this.watcher = watcher;
        this.offered = offered;
    }

    JRaftServiceFactory services() {
        return Partial.of(
                JRaftServiceFactory.class,
                Map.of(
                        "createRaftMetaStorage", options -> metaStorage(),
                        "createLogStorage", options -> logStorage(),
                        "createSnapshotStorage", options -> snapshotStorage(),
                        "createLogEntryCodecFactory", none -> CODEC));
    }

    private RaftMetaStorage metaStorage() {
        return Partial.of(
                RaftMetaStorage.class,
                Map.of(
                        "init", options -> true,
                        "getTerm", none -> term,
                        "getVotedFor", none -> vote,
                        "setVotedFor", call -> store(term, (PeerId) call[0]),
                        "setTermAndVotedFor", call -> store((long) call[0], (PeerId) call[1])));
    }

    private boolean store(long newTerm, PeerId newVote) {
        term = newTerm;
        vote = newVote.copy();
        watcher.termStored(term, vote);
        return true;
    }

    private LogStorage logStorage() {
        return Partial.of(
                LogStorage.class,
                Map.of(
                        "init", call -> load((LogStorageOptions) call[0]),
                        "getFirstLogIndex", none -> firstIndex,
                        "getLastLogIndex", none -> log.isEmpty() ? 0L : log.lastKey(),
                        "getEntry", call -> log.containsKey(call[0]) ? decode(log.get(call[0])) : null,
                        "getTerm",
                                call -> log.containsKey(call[0])
                                        ? decode(log.get(call[0])).getId().getTerm()
                                        : 0L,
                        "appendEntries", call -> append((List<?>) call[0]),
                        "truncatePrefix", call -> dropBefore((long) call[0]),
                        "truncateSuffix", call -> dropFrom((long) call[0] + 1),
                        "reset", call -> dropBefore((long) call[0]) && dropFrom((long) call[0])));
    }

    private boolean load(LogStorageOptions options) {
        for (LogEntry entry : entriesFrom(firstIndex)) {
            if (entry.getPeers() != null) {
                Configuration old =
                        entry.getOldPeers() == null ? new Configuration() : new Configuration(entry.getOldPeers());
                options.getConfigurationManager()
                        .add(new ConfigurationEntry(entry.getId(), new Configuration(entry.getPeers()), old));
            }
        }
        return true;
    }

    private int append(List<?> batch) {
        List<LogEntry> entries = batch.stream().map(LogEntry.class::cast).toList();
        entries.forEach(
                entry -> log.put(entry.getId().getIndex(), CODEC.encoder().encode(entry)));
        changedFrom(entries.get(0).getId().getIndex());
        return entries.size();
    }

    private boolean dropBefore(long index) {
        log.headMap(index).clear();
        firstIndex = index;
        return true;
    }

    private boolean dropFrom(long index) {
        log.tailMap(index).clear();
        changedFrom(index);
        return true;
    }

    private void changedFrom(long index) {
        long first = Math.max(index, snapshot == null ? 1 : snapshot.meta.getLastIncludedIndex() + 1);
        watcher.logStored(first, entriesFrom(first));
    }

    private List<LogEntry> entriesFrom(long index) {
        return log.tailMap(index).values().stream().map(Disk::decode).toList();
    }

    private static LogEntry decode(byte[] bytes) {
        return CODEC.decoder().decode(bytes);
    }

    private SnapshotStorage snapshotStorage() {
        return Partial.of(
                SnapshotStorage.class,
                Map.of(
                        "init", none -> true,
                        "create", none -> writer(),
                        "open", none -> snapshot == null ? null : reader(snapshot),
                        "startToCopyFrom", call -> copier(offered.get(call[0]))));
    }

    private void store(Snapshot newSnapshot) {
        snapshot = newSnapshot;
        watcher.snapshotStored(snapshot.meta);
    }

    private SnapshotWriter writer() {
        return new LocalSnapshotWriter("", null, null) {
            @Override
            public boolean saveMeta(SnapshotMeta meta) {
                store(new Snapshot(meta, Set.copyOf(listFiles())));
                return true;
            }

            @Override
            public void close() {}
        };
    }

    private SnapshotReader reader(Snapshot read) {
        return new LocalSnapshotReader(null, null, null, null, "") {
            @Override
            public SnapshotMeta load() {
                return read.meta;
            }

            @Override
            public Set<String> listFiles() {
                return read.files;
            }

            @Override
            public String generateURIForCopy() {
                String uri = "snapshot-" + offered.size();
                offered.put(uri, read);
                return uri;
            }

            @Override
            public void close() {}
        };
    }

    /** A download takes no time, and never fails. */
    private SnapshotCopier copier(Snapshot copied) {
        return new LocalSnapshotCopier() {
            @Override
            public void join() {
                store(copied);
            }

            @Override
            public SnapshotReader getReader() {
                return reader(copied);
            }

            @Override
            public void close() {}
        };
    }
}
