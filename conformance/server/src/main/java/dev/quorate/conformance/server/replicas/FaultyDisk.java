package dev.quorate.conformance.server.replicas;

import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.DiskFile;
import dev.quorate.server.storage.NoSpaceException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * A disk in memory that can fail in any step. It keeps only what {@link Disk} promises. Each change is a step, so a run
 * can be repeated with a fault in any one of them. The seed decides what is left after a crash.
 *
 * <p>After a crash, every operation throws {@link Crash} until {@link #boot} is called. So nothing counts that the
 * crashed process still does.
 */
public final class FaultyDisk implements Disk {
    private final SplittableRandom random;
    private final Map<Path, FaultyFile> files = new TreeMap<>();
    private final Map<Path, FaultyFile> filesOnDisk = new TreeMap<>();
    private final UnforcedNames unforced = new UnforcedNames();
    private final Set<Path> locks = new HashSet<>();
    private final Map<Long, DiskFault> planned = new TreeMap<>();
    private long capacity = Long.MAX_VALUE;
    private boolean hasRunOut;
    private volatile IntConsumer beforeRead = bytes -> {};
    private Predicate<Path> isSpoiled = file -> false;
    private long steps;
    private int life;
    private boolean down;

    /** Creates an empty disk. */
    public FaultyDisk(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** The number of steps so far. */
    public synchronized long steps() {
        return steps;
    }

    /** Plans a fault for a later step. The first step has number 1. */
    public synchronized void plan(long step, DiskFault fault) {
        planned.put(step, fault);
    }

    /** Takes back the planned faults that have not struck yet. */
    synchronized void cancelFaults() {
        planned.clear();
    }

    /** The number of planned faults that have not struck yet. */
    public synchronized int faultsAhead() {
        return planned.size();
    }

    /** Copies the files, as a process sees them, to a new disk. There, all of them are forced. */
    public synchronized FaultyDisk copy(long seed) {
        FaultyDisk copy = new FaultyDisk(seed);
        files.forEach((path, file) -> copy.files.put(path, new FaultyFile(file.bytes())));
        copy.filesOnDisk.putAll(copy.files);
        return copy;
    }

    /** The files, as a process sees them. */
    public synchronized Set<Path> files() {
        return Set.copyOf(files.keySet());
    }

    /** Tells a listener of the length of each read. It may wait, while other threads use the disk. */
    public void onRead(IntConsumer listener) {
        beforeRead = listener;
    }

    /** Limits the total size of all files. */
    public synchronized void limitTo(long bytes) {
        capacity = bytes;
        hasRunOut = false;
    }

    /** Whether a write has exceeded the present limit. */
    synchronized boolean hasRunOut() {
        return hasRunOut;
    }

    /** The total size of all files. */
    public synchronized long usedBytes() {
        return files.values().stream().mapToLong(FaultyFile::size).sum();
    }

    /** Whether the process has crashed, and no other has started since. */
    public synchronized boolean isDown() {
        return down;
    }

    /**
     * Ends the process now.
     *
     * @param fault {@link DiskFault#POWER_LOSS} or {@link DiskFault#KILL}
     */
    public synchronized void crash(DiskFault fault) {
        if (fault == DiskFault.POWER_LOSS) {
            // Names come first: a forced file keeps its contents under whichever name is left.
            unforced.losePower(filesOnDisk, random);
            filesOnDisk.values().forEach(file -> file.losePower(random));
            files.clear();
            files.putAll(filesOnDisk);
        } else if (fault != DiskFault.KILL) {
            throw new IllegalArgumentException("a crash must be POWER_LOSS or KILL, not " + fault);
        }
        locks.clear();
        down = true;
    }

    /** Lets a new process use the disk. */
    public synchronized void boot() {
        if (!down) {
            crash(DiskFault.KILL);
        }
        life++;
        down = false;
    }

    /** The contents of a file, as a process sees it. */
    public synchronized byte[] bytes(Path file) {
        return existing(file).bytes();
    }

    /** Flips bits of a file without an error. */
    public synchronized void corrupt(Path file, int at, int mask) {
        existing(file).corrupt(at, mask);
    }

    /** Flips any one bit of a file without an error. */
    synchronized void spoil(Path file) {
        corrupt(file, random.nextInt(existing(file).size()), 1 << random.nextInt(Byte.SIZE));
    }

    /** From now on, spoils each file that is renamed from this path. */
    synchronized void spoilEach(Path unfinished) {
        isSpoiled = unfinished::equals;
    }

    private FaultyFile existing(Path file) {
        return Optional.ofNullable(files.get(file))
                .orElseThrow(() -> new IllegalArgumentException("no such file: " + file));
    }

    // ------------------------------------------------------------------------------------------------------------ Disk

    @Override
    public synchronized void createFolders(Path folder) {
        requireUp();
    }

    @Override
    public synchronized List<String> list(Path folder) {
        requireUp();
        return files.keySet().stream()
                .filter(file -> folder.equals(file.getParent()))
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @Override
    public synchronized DiskFile open(Path path) throws IOException {
        requireUp();
        FaultyFile file = files.get(path);
        if (file == null) {
            file = new FaultyFile(new byte[0]);
            step("open " + path, true);
            files.put(path, file);
            unforced.link(path, file);
        }
        return new FaultyHandle(this, path, file, life);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        requireUp();
        if (!files.containsKey(from)) {
            throw new NoSuchFileException(from.toString());
        }
        step("rename " + from, true);
        if (isSpoiled.test(from)) {
            spoil(from);
        }
        FaultyFile file = files.remove(from);
        files.put(to, file);
        unforced.rename(from, to, file);
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        requireUp();
        if (files.containsKey(path)) {
            step("delete " + path, false);
            files.remove(path);
            unforced.unlink(path);
        }
    }

    @Override
    public synchronized void forceFolder(Path folder) throws IOException {
        requireUp();
        step("force " + folder, false);
        unforced.force(folder, filesOnDisk);
    }

    @Override
    public synchronized long freeBytes(Path folder) {
        return Math.max(0, capacity - usedBytes());
    }

    @Override
    public synchronized Optional<Closeable> lock(Path path) throws IOException {
        open(path).close();
        int now = life;
        return locks.add(path) ? Optional.of(() -> unlock(path, now)) : Optional.empty();
    }

    private synchronized void unlock(Path path, int since) {
        if (!down && since == life) {
            locks.remove(path);
        }
    }

    // ---------------------------------------------------------------------------------------------------------- faults

    private void requireUp() {
        if (down) {
            throw new Crash("the process has ended");
        }
    }

    /** Refuses operations of a process that has crashed. */
    synchronized void requireAlive(int openedIn) {
        requireUp();
        if (openedIn != life) {
            throw new Crash("the process that opened this file has ended");
        }
    }

    /** Counts a step. A fault that is planned for it strikes before the step has any effect. */
    private void step(String what, boolean needsRoom) throws IOException {
        Optional<DiskFault> fault = nextStep();
        if (fault.isPresent()) {
            strike(fault.get(), what, needsRoom);
        }
    }

    private Optional<DiskFault> nextStep() {
        steps++;
        return Optional.ofNullable(planned.remove(steps));
    }

    private void strike(DiskFault fault, String what, boolean needsRoom) throws IOException {
        switch (fault) {
            case POWER_LOSS, KILL -> {
                crash(fault);
                throw new Crash(fault + " at step " + steps + ", " + what);
            }
            case FAILURE -> throw new IOException("planned failure at step " + steps + ", " + what);
            case FULL -> {
                if (needsRoom) {
                    throw new NoSpaceException("planned full disk at step " + steps + ", " + what);
                }
            }
        }
    }

    synchronized void write(FaultyHandle handle, byte[] bytes, int at) throws IOException {
        FaultyFile file = handle.file();
        Optional<DiskFault> fault = nextStep();
        long room = capacity == Long.MAX_VALUE ? capacity : capacity - usedBytes() + Math.max(0, file.size() - at);
        if (fault.isEmpty() && bytes.length > room) {
            hasRunOut = true;
            fault = Optional.of(DiskFault.FULL);
        }
        if (fault.isEmpty()) {
            file.write(at, bytes);
            return;
        }
        // Power may be lost just after the write, before its caller knows.
        int most = (int) Math.min(bytes.length, Math.max(0, room));
        int written = fault.get() == DiskFault.POWER_LOSS ? most : random.nextInt(most + 1);
        file.write(at, Arrays.copyOf(bytes, written));
        strike(fault.get(), "write " + handle.path(), true);
    }

    synchronized void force(FaultyHandle handle) throws IOException {
        Optional<DiskFault> fault = nextStep();
        if (fault.isPresent() && fault.get() == DiskFault.FAILURE) {
            handle.file().failToForce(random);
        }
        if (fault.isPresent()) {
            strike(fault.get(), "force " + handle.path(), false);
        }
        handle.file().force();
    }

    synchronized void truncate(FaultyHandle handle, int size) throws IOException {
        if (size < handle.file().size()) {
            step("truncate " + handle.path(), false);
            handle.file().truncate(size);
        }
    }

    int read(FaultyFile file, ByteBuffer into, int at) {
        beforeRead.accept(into.remaining());
        synchronized (this) {
            return file.read(into, at);
        }
    }
}
