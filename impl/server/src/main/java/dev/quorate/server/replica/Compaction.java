package dev.quorate.server.replica;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.NoSpaceException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when to take a snapshot, and writes it in the background. The log can be compacted as soon as the snapshot is
 * durable.
 */
public final class Compaction {
    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

    /**
     * A log is compacted when it weighs a quarter of the state. It may grow by another quarter while the snapshot is
     * written. In that time, memory also contains the values that the new entries have replaced.
     */
    private static final int STATE_TO_LOG = 4;

    /** The second half of that growth keeps pace with the snapshot: one byte of log for eight of the snapshot. */
    static final int SNAPSHOT_TO_LOG = 2 * STATE_TO_LOG;

    /** A log is kept for others only while the disk has this many times its size left, beside two more snapshots. */
    private static final int FREE_TO_LOG = 4;

    /** Long values leave gaps in the regions of the heap. */
    private static final int BYTES_TO_GAPS = 5;

    /** The pause before another attempt to replace a damaged snapshot. The disk may be full. */
    private static final long REPLACE_MICROS = 2_000_000;

    /** With little space, only one in this many retries is made. A snapshot may be much smaller than its state. */
    private static final int RARE_RETRIES = 30;

    /**
     * A restart applies the log again, and even a short entry can take long. So a snapshot is also due when applying has taken
     * this long, and one more millisecond for each {@link #BYTES_PER_MILLISECOND} of the state.
     */
    private static final long REPLAY_MILLIS = 20_000;

    private static final long BYTES_PER_MILLISECOND = 20_000;

    private final NodeId node;
    private final AppliedState<?, ?> machine;
    private final SnapshotStore snapshots;
    private final Replica.Options options;
    private final RandomGenerator random;
    private final BackgroundTask<Written> writing;
    private Optional<SnapshotReference> last = Optional.empty();
    private Optional<Written> written = Optional.empty();
    private Optional<String> failure = Optional.empty();

    /** The weight of the applied entries at the first of the present failures. */
    private long failedAt;

    private boolean lacksSpace;
    private boolean holdsBacklog;

    /** How often a snapshot was due again since the last success. */
    private int retries;

    /** The least weight of entries between two snapshots. It is random, so that replicas compact at different times. */
    private int interval;

    private long replaceAt = Long.MIN_VALUE;

    /** The weight of the applied entries that this replica's own snapshots have replaced. */
    private long replaced;

    /** The count of streamed bytes when the last snapshot began. */
    private long streamedBefore;

    /** How many bytes of that snapshot the commands have used up; see {@link #admits}. */
    private long spent;

    /** How long it took to apply the entries since the last snapshot began. */
    private long appliedMillis;

    // The weights of the applied entries between which lies the log of the checkpoint that is being written.
    private long checkpointFrom;
    private long checkpointTo;

    /** The last entry of that log, which may not be applied yet. */
    private long checkpointIndex;

    /** The index of the snapshot before that log. */
    private long checkpointStart;

    /** The bytes of that log that are not applied. They never will be if a snapshot overtakes them. */
    private long checkpointRest;

    private boolean isCheckpointOvertaken;

    /** A snapshot on disk that covers the log up to an index. */
    record Written(long index, SnapshotReference reference) {}

    Compaction(
            NodeId node,
            AppliedState<?, ?> machine,
            SnapshotStore snapshots,
            Replica.Options options,
            RandomGenerator random,
            BackgroundTask<Written> writing) {
        this.node = node;
        this.machine = machine;
        this.snapshots = snapshots;
        this.options = options;
        this.random = random;
        this.writing = writing;
        chooseInterval();
    }

    private void chooseInterval() {
        interval = random.nextInt(options.compactEvery() / 2, options.compactEvery()) + 1;
    }

    /** Notices that a snapshot is on disk, or could not be written. */
    void poll() {
        try {
            writing.poll().ifPresent(done -> {
                written = Optional.of(done);
                failure = Optional.empty();
                retries = 0;
            });
        } catch (DiskException | DiskFullException | UncheckedIOException e) {
            LOG.warn("{}: could not write a snapshot, will try again later: {}", node, e.getMessage());
            lacksSpace = e instanceof DiskFullException || e.getCause() instanceof NoSpaceException;
            failedAt = hasFailed() ? failedAt : machine.weight();
            failure = Optional.of(requireNonNull(e.getMessage()));
        }
    }

    boolean hasFailed() {
        return failure.isPresent();
    }

    /**
     * Whether the log is about to fill the heap while a snapshot or a checkpoint is written, or a snapshot is loaded. A leader usually slows the clients down long
     * before. A follower can do so only if the leader needs it.
     *
     * @param unappliedBytes how much of the log waits until a snapshot is loaded
     * @param mustLoad whether a snapshot will replace the state. It may be much larger
     */
    boolean fillsMemory(long unappliedBytes, boolean mustLoad) {
        long sinceMark = isWriting() ? machine.sinceMark() * AppliedState.CHARACTERS : 0;
        // One short deletion can leave the whole old state to the snapshot, and short entries can build a new one.
        long replacedValues = isWriting() ? machine.discardedSinceMark() : 0;
        long built = isWriting() ? machine.bytes() + replacedValues - machine.bytesAtMark() : 0;
        long dropped = droppedLogBytes(mustLoad);
        long log = unappliedBytes + ((isWriting() || dropped > 0) && !mustLoad ? logBytes() : 0);
        long states = Math.max(machine.bytes() + replacedValues, mustLoad ? largestState() : 0);
        // The log is durable, so it must fit beside any state. A restart may load one that has been deleted since.
        return Math.max(sinceMark, built) + unappliedBytes + dropped > limit() * AppliedState.CHARACTERS
                && !fits(log + Math.max(states + dropped, largestState()));
    }

    /**
     * Whether memory lasts only if the log keeps pace with the rest of the snapshot. Each entry may also replace a value, and
     * some are logged, but not applied yet.
     */
    boolean isShortOfMemory() {
        long rest = Math.max(0, machine.bytesAtMark() - (snapshots.streamed() - streamedBefore));
        return isWriting() && fillsMemory(2 * (rest / SNAPSHOT_TO_LOG + 2L * options.turnBytes()), false);
    }

    /** Whether the log is too long even without the growth that each snapshot allows. Restarts would add that up. */
    boolean isLogFull() {
        return (isWriting() || hasFailed()) && exceedsCap();
    }

    private boolean exceedsCap() {
        return exceedsCap(logBytes());
    }

    /** Whether a log of this size is longer than any that a replica keeps. */
    boolean exceedsCap(long logBytes) {
        return logBytes > Math.max(options.quota(), 3 * limit() * AppliedState.CHARACTERS)
                && !fits(logBytes + largestState());
    }

    /** Whether messages may wait for a fetched snapshot. Their own limit leaves no room for the old state of one that is written. */
    boolean hasRoomForMessages(long bytes) {
        return !isWriting() || !fillsMemory(bytes, false);
    }

    /** Whether a log of this size may grow while it is replayed. The state may grow, too, and a snapshot may keep old values. */
    boolean hasRoomForReplay(long logBytes) {
        return fits(logBytes + largestState() + largestState() / STATE_TO_LOG);
    }

    /** Whether the state fits beside the applied entries, and this many bytes of other ones. */
    boolean hasRoomForState(long unappliedBytes) {
        return fits(machine.bytes() + logBytes() + droppedLogBytes(false) + unappliedBytes);
    }

    /** The room beside the log. It is at least half of what fits, because Zab may receive a second log before it drops its own. */
    private long largestState() {
        long half = options.memory() / 2;
        return options.quota() < Long.MAX_VALUE
                ? Math.max(Math.min(options.quota(), half), half - half / (BYTES_TO_GAPS + 1))
                : 0;
    }

    private boolean fits(long bytes) {
        return bytes + bytes / BYTES_TO_GAPS <= options.memory();
    }

    /**
     * Whether a long backlog must wait for the snapshot.
     *
     * @param isReplay whether the entries were there before the state. They may then take a quarter of the largest state
     */
    boolean holdsBack(boolean isBacklogLong, boolean isReplay) {
        holdsBacklog =
                isBacklogLong && isWriting() && fillsMemory(isReplay ? options.memory() / 2 / STATE_TO_LOG : 0, false);
        if (holdsBacklog) {
            snapshots.hurry(true);
        }
        return holdsBacklog;
    }

    private boolean lacksMemory() {
        return holdsBacklog || fillsMemory(0, false) || isLogFull();
    }

    private long logBytes() {
        return (machine.weight() - logStart()) * AppliedState.CHARACTERS;
    }

    private long logStart() {
        return Math.max(replaced, machine.weightAtRestore());
    }

    /** The entries that have left the log, but that a checkpoint still has. */
    private long droppedLogBytes(boolean mustLoad) {
        long end = mustLoad ? checkpointTo : Math.min(logStart(), checkpointTo);
        return Math.max(0, end - checkpointFrom) * AppliedState.CHARACTERS
                + (isCheckpointOvertaken ? checkpointRest : 0);
    }

    /** A checkpoint keeps the log between these indexes in memory, even if that is compacted meanwhile. */
    void checkpointBegan(long snapshotIndex, long lastIndex, long unappliedBytes) {
        checkpointStart = snapshotIndex;
        checkpointRest = unappliedBytes;
        isCheckpointOvertaken = false;
        checkpointFrom = snapshotIndex > machine.applied() ? machine.weight() : logStart();
        checkpointTo = machine.weight();
        checkpointIndex = lastIndex;
    }

    /** Another replica's snapshot has replaced the log up to this index. */
    void logReplaced(long index) {
        isCheckpointOvertaken |= index > checkpointStart;
    }

    void checkpointEnded() {
        checkpointRest = 0;
        checkpointFrom = 0;
        checkpointTo = 0;
        checkpointIndex = 0;
    }

    /** Whether the log must not grow any further, because no snapshot can be written. It would fill the heap. */
    boolean failsTooLong() {
        return hasFailed()
                && retries > 1
                && machine.weight() - failedAt
                        >= Math.max(options.compactEvery() / 2, machine.stateWeight() / STATE_TO_LOG);
    }

    Optional<String> alarm() {
        return failure.map(why -> "its last snapshot could not be written: " + why);
    }

    /**
     * Whether there is room for the log: on the disk, and in the part of the quota that the state does not use. Without a
     * quota, no memory is known to be free.
     */
    boolean canWait() {
        long logBytes = logBytes();
        // It also uses half of what two full states would leave.
        long spare = options.memory() < Long.MAX_VALUE ? Math.max(0, options.memory() / 2 - options.quota()) : 0;
        return options.quota() < Long.MAX_VALUE
                && logBytes + droppedLogBytes(false) < options.quota() - machine.bytes() + spare
                && !exceedsCap()
                && hasSpace(logBytes);
    }

    /**
     * Suppose that the log were kept until the disk is nearly full. It could then never be dropped: a checkpoint first copies
     * it, the next snapshot is due at once, and clients keep writing. One sick follower would fill one leader after the other.
     */
    private boolean hasSpace(long logBytes) {
        return snapshots.freeBytes() > FREE_TO_LOG * logBytes + 2 * machine.bytes();
    }

    /**
     * Starts to write a snapshot if it is time for one.
     *
     * @param wanted whether another replica is fetching the last snapshot. It will need the entries after it, so they are
     *     kept for longer
     */
    void mark(boolean wanted) {
        long limit = limit();
        // Soon, clients must keep pace with the snapshot.
        snapshots.hurry(!writing.isIdle() && (machine.sinceMark() >= limit / 2 || lacksMemory() || isShortOfMemory()));
        boolean isLong = machine.sinceMark() >= (wanted ? limit + limit / 2 : limit);
        if (writing.isIdle() && written.isEmpty() && (isLong || isSlowToReplay())) {
            write();
        }
    }

    void appliedFor(long millis) {
        appliedMillis += millis;
    }

    void appliedEntry() {
        if (machine.applied() <= checkpointIndex) {
            checkpointRest = machine.applied() == checkpointIndex && !isCheckpointOvertaken
                    ? 0
                    : Math.max(0, checkpointRest - (machine.weight() - checkpointTo) * AppliedState.CHARACTERS);
            checkpointTo = machine.weight();
        }
    }

    private boolean isSlowToReplay() {
        return machine.sinceMark() > 0 && appliedMillis > REPLAY_MILLIS + machine.bytes() / BYTES_PER_MILLISECOND;
    }

    /** Gives up the damaged snapshots that the log does not use yet, so that it never will. */
    void dropDamaged(Supplier<List<List<Command>>> used) {
        if (writing.isIdle() && snapshots.hasDamaged()) {
            for (Command dropped : snapshots.dropDamaged(used.get())) {
                written = written.filter(one -> !one.reference().command().equals(dropped));
            }
        }
    }

    /** Starts to write a snapshot in place of a damaged or failed one, unless another is on its way. */
    void replace(long now) {
        snapshots.hurry(true);
        if (!writing.isIdle() || written.isPresent()) {
            replaceAt = now + REPLACE_MICROS;
        } else if (now >= replaceAt) {
            replaceAt = now + REPLACE_MICROS;
            retries++;
            // An attempt that fills the disk would stop the log, too.
            if (hasSpace(0) || (hasFailed() && (!lacksSpace || retries % RARE_RETRIES == 0))) {
                write();
            } else if (!hasFailed()) {
                // Otherwise nothing would limit the log, and there would never be an attempt.
                lacksSpace = true;
                failedAt = machine.weight();
                failure = Optional.of("the disk has less space than twice the data");
            }
        }
    }

    private void write() {
        AppliedState.Mark<?> mark = machine.mark();
        SnapshotReference reference = mark.reference();
        last = Optional.of(reference);
        chooseInterval();
        streamedBefore = snapshots.streamed();
        spent = 0;
        appliedMillis = 0;
        writing.start(() -> {
            mark.save(snapshots);
            LOG.info("{}: wrote the snapshot {}", node, reference.applied());
            return new Written(mark.index(), reference);
        });
    }

    private long limit() {
        return Math.max(interval, machine.stateWeight() / STATE_TO_LOG);
    }

    /** Whether the log has grown so much while a snapshot is written that new commands depend on its progress. */
    boolean isOverdue() {
        return !writing.isIdle()
                && (machine.sinceMark() >= limit() - machine.stateWeight() / SNAPSHOT_TO_LOG || lacksMemory());
    }

    /**
     * Whether a command may enter the log. Suppose that the log could grow freely up to its limit, and then not at all. A
     * leader with a slow disk would stop the cluster until its snapshot is complete.
     */
    boolean admits() {
        return !isOverdue() || (keepsPace() && !lacksMemory());
    }

    /**
     * Progress counts in steps of a few megabytes. So a disk that only crawls stops the commands for seconds, and {@link
     * StalledLeaderCheck} looks for a better leader.
     */
    private boolean keepsPace() {
        return spent < (snapshots.streamed() - streamedBefore) / options.turnBytes() * options.turnBytes();
    }

    void admitted(Command command) {
        if (isOverdue()) {
            spent += (long) SNAPSHOT_TO_LOG
                    * (AppliedState.CHARACTERS
                            + AppliedState.ENTRY_BYTES
                            + command.name().length());
        }
    }

    /** Whether the state of the last snapshot is still being written, and so needs memory. */
    boolean isWriting() {
        return !writing.isIdle();
    }

    /** The last snapshot, until it is {@link #done}. It may not be complete yet. */
    Optional<SnapshotReference> last() {
        return last;
    }

    /** The last snapshot, when it is on disk. */
    Optional<Written> written() {
        return written;
    }

    /** The last snapshot, when it is on disk and enough entries follow it for the replicas that lag behind. */
    Optional<Written> due() {
        return written.filter(snapshot -> machine.sinceMark() >= options.kept() || isSlowToReplay() || exceedsCap());
    }

    /** The last snapshot has replaced a part of the log, or is not needed any more. */
    void done() {
        replaced = machine.weight() - machine.sinceMark();
        written = Optional.empty();
        last = Optional.empty();
    }
}
