package dev.quorate.judge.rafts.microraft;

import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A disk in memory. A crash undoes all changes of the log and of snapshots since the last flush. */
class MemoryStore implements RaftStore {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();

    private final List<Runnable> unflushed = new ArrayList<>();
    private final NavigableMap<Long, LogEntry> log = new TreeMap<>();
    private final NavigableMap<Long, Map<Integer, SnapshotChunk>> snapshots = new TreeMap<>();
    private RaftEndpointPersistentState self;
    private RaftGroupMembersView initialMembers;
    private RaftTermPersistentState term =
            MODELS.createRaftTermPersistentStateBuilder().setTerm(0).build();

    /** What a node finds after a crash. */
    RestoredRaftState recover() {
        unflushed.clear();
        return new RestoredRaftState(self, initialMembers, term, snapshot().orElse(null), List.copyOf(log.values()));
    }

    /** The index of the last flushed entry; 0 if the log is empty. */
    long lastIndex() {
        return log.isEmpty() ? 0 : log.lastKey();
    }

    /** The latest snapshot that has all its chunks. */
    Optional<SnapshotEntry> snapshot() {
        for (Map<Integer, SnapshotChunk> chunks : snapshots.descendingMap().values()) {
            SnapshotChunk first = chunks.get(0);
            if (first != null && chunks.size() == first.getSnapshotChunkCount()) {
                return Optional.of(MODELS.createSnapshotEntryBuilder()
                        .setIndex(first.getIndex())
                        .setTerm(first.getTerm())
                        .setGroupMembersView(first.getGroupMembersView())
                        .setSnapshotChunks(List.copyOf(chunks.values()))
                        .build());
            }
        }
        return Optional.empty();
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState state) {
        self = state;
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) {
        initialMembers = members;
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState state) {
        term = state;
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) {
        entries.forEach(entry -> unflushed.add(() -> log.put(entry.getIndex(), entry)));
    }

    @Override
    public void truncateLogEntriesFrom(long index) {
        unflushed.add(() -> log.tailMap(index, true).clear());
    }

    @Override
    public void truncateLogEntriesUntil(long index) {
        unflushed.add(() -> log.headMap(index, true).clear());
        unflushed.add(() -> snapshots.headMap(index, false).clear());
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) {
        unflushed.add(() -> snapshots
                .computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>())
                .put(chunk.getSnapshotChunkIndex(), chunk));
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) {
        unflushed.add(() -> snapshots.remove(index));
    }

    @Override
    public void flush() {
        unflushed.forEach(Runnable::run);
        unflushed.clear();
    }
}
