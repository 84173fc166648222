package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.storage.DiskException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads the applied state from a snapshot: when a replica starts, and when a snapshot has replaced its log. */
record StateLoader(
        NodeId node,
        AppliedState<?, ?> machine,
        SnapshotStore snapshots,
        long headStart,
        BackgroundTask<Loaded> loading) {
    private static final Logger LOG = LoggerFactory.getLogger(StateLoader.class);

    /**
     * A snapshot that was read.
     *
     * @param fits whether it is still of use, given the index of the log's snapshot
     * @param install replaces the state
     */
    record Loaded(LongPredicate fits, Runnable install) {}

    /**
     * Loads a snapshot, and returns when the state is complete.
     *
     * @param index the index of the last entry that the snapshot covers
     * @throws DiskException if the snapshot is missing or damaged
     */
    void loadNow(long index, List<Command> snapshot) {
        read(index, snapshot).run();
    }

    /** Whether the state includes everything that the log's snapshot covers. */
    boolean hasReached(long index) {
        loading.poll()
                .filter(loaded -> loaded.fits().test(index))
                .ifPresent(loaded -> loaded.install().run());
        return index <= machine.applied() && !machine.isLoading();
    }

    /** Starts to load a snapshot in the background, unless one is being loaded. There is no state until it is complete. */
    void load(long index, List<Command> snapshot) {
        if (loading.isIdle()) {
            // There may not be enough memory for both states.
            machine.drop();
            LOG.info(
                    "{}: loading the snapshot {}",
                    node,
                    index == headStart ? 0 : SnapshotReference.parse(snapshot).applied());
            loading.start(() -> new Loaded(now -> now == index, read(index, snapshot)));
        }
    }

    /**
     * Starts to build the state again, if it was dropped for a snapshot that the core has not adopted after all. Only while nothing is loaded.
     *
     * @param log the command at each index after the snapshot
     */
    void rebuild(long index, List<Command> snapshot, LongFunction<Optional<Command>> log) {
        LOG.info("{}: building the state again from its snapshot and log", node);
        Optional<SnapshotReference> start =
                index == headStart ? Optional.empty() : Optional.of(SnapshotReference.parse(snapshot));
        Iterator<Command> later = LongStream.rangeClosed(index + 1, machine.applied())
                .mapToObj(log)
                .flatMap(Optional::stream)
                .iterator();
        loading.start(() -> new Loaded(now -> now <= machine.applied(), machine.rebuild(snapshots, start, later)));
    }

    /** The snapshot of a head start has no file: its entries changed nothing. */
    private Runnable read(long index, List<Command> snapshot) {
        return index == headStart
                ? () -> machine.skipTo(index)
                : machine.load(index, snapshots, SnapshotReference.parse(snapshot));
    }
}
