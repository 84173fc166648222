package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.State;
import dev.quorate.server.backup.Survivor;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.snapshots.SnapshotReference;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFile;
import dev.quorate.server.storage.FileHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Salvages the folder of a deposed leader, whose log has entries that were never committed. The folder is copied at many
 * moments, and each copy is damaged at many places.
 */
@Tag("long")
class SalvageProperties {
    private static final Path DATA = Path.of("data");
    private static final int DAMAGES = 6;

    /** Shorter than any record. */
    private static final int STRIDE = 29;

    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void noIntactSnapshotIsGivenUpForTheLog(@ForAll TestAdapters protocol, @ForAll long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        ReplicaOptions options = new ReplicaOptions(4096, 4 << 20, 20_000, 40, random.nextInt(5, 20), 256 << 10);
        try (Replicas replicas = new Replicas(protocol, options, seed)) {
            write(replicas, "early", random.nextInt(1, 8));
            NodeId deposed = replicas.id(replicas.leader());
            replicas.isolate(deposed);
            for (int i = random.nextInt(150); i > 0; i--) {
                replicas.at(deposed).submit(replicas.put("uncommitted" + i, "v"), () -> {});
                replicas.passExactly(100);
            }
            write(replicas, "meanwhile", random.nextBoolean() ? 3 : 60);
            replicas.heal();
            replicas.pass(2 * SECOND);
            for (int moment = 0; moment < 8; moment++) {
                write(replicas, "late" + moment, 5);
                assertContains(replicas.at(deposed).state(), replicas.disk(deposed), "no damage");
                for (int i = 0; i < DAMAGES; i++) {
                    MemoryDisk disk = replicas.disk(deposed);
                    String damage = damage(disk, random);
                    for (State committed : intactSnapshots(disk)) {
                        assertContains(committed, disk, damage);
                    }
                }
            }
        }
    }

    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void withoutASnapshotNoOverwrittenEntryIsKept(@ForAll TestAdapters protocol, @ForAll long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        try (Replicas replicas = new Replicas(protocol, ReplicaOptions.DEFAULT, seed)) {
            write(replicas, "early", 3);
            NodeId deposed = replicas.id(replicas.leader());
            replicas.isolate(deposed);
            for (int i = 0; i < 10; i++) {
                replicas.at(deposed).submit(replicas.put("uncommitted" + i, "v"), () -> {});
                replicas.passExactly(1000);
            }
            write(replicas, "meanwhile", random.nextInt(1, 30));
            replicas.heal();
            replicas.pass(2 * SECOND);
            write(replicas, "late", 5);
            replicas.pass(SECOND);

            MemoryDisk intact = replicas.disk(deposed);
            Path log = DATA.resolve(intact.list(DATA).stream()
                    .filter(name -> name.contains("log"))
                    .findFirst()
                    .orElseThrow());
            String text = text(intact, log);
            int first = text.indexOf("uncommitted");
            int last = text.lastIndexOf("uncommitted");

            // Only damage to a record that overwrites an entry can keep that.
            int end = text.indexOf("late/4");
            SetMultimap<String, Optional<String>> keptAfter = HashMultimap.create();
            for (int at = random.nextInt(STRIDE); at < end; at += STRIDE) {
                MemoryDisk disk = intact.copy();
                try (DiskFile file = disk.open(log)) {
                    file.write(ByteBuffer.wrap(new byte[] {(byte) ~text.charAt(at)}), at);
                }
                if (at < FileHeader.SEGMENT.bytes()) {
                    assertContains(replicas.at(deposed).state(), disk, "the header");
                } else if (at >= first) {
                    List<String> report = new ArrayList<>();
                    Set<String> keys = ((State) Survivor.read(disk, DATA, report::add)
                                    .backup()
                                    .state())
                            .store()
                            .keys()
                            .keySet();
                    assertTrue(
                            keys.containsAll(List.of("early/0", "early/1", "early/2"))
                                    && (at > last || keys.size() == 3),
                            keys + "; " + report);
                    Optional<String> lost = report.stream()
                            .filter(line -> line.startsWith("LOST: records"))
                            .findFirst();
                    keys.stream().filter(key -> key.startsWith("uncommitted")).forEach(key -> keptAfter.put(key, lost));
                }
            }
            keptAfter.asMap().forEach((key, damages) -> assertEquals(1, damages.size(), key + ": " + damages));

            byte[] misdirected = text.substring(end - 200, end).getBytes(ISO_8859_1);
            for (int at = first; at + misdirected.length < last; at += 3 * STRIDE) {
                MemoryDisk disk = intact.copy();
                try (DiskFile file = disk.open(log)) {
                    file.write(ByteBuffer.wrap(misdirected), at);
                }
                State salvaged =
                        (State) Survivor.read(disk, DATA, line -> {}).backup().state();
                assertEquals(
                        Set.of("early/0", "early/1", "early/2"),
                        salvaged.store().keys().keySet());
            }

            intact.makeUnreadable(log, text.length() - 1);
            assertContains(replicas.at(deposed).state(), intact, "a bad sector behind all records");
        }
    }

    /** Only the end of the file shows that a block is in the wrong place. */
    @Property
    void aCheckpointWithExchangedBlocksHidesNoSnapshot(@ForAll TestAdapters protocol) throws IOException {
        ReplicaOptions options = new ReplicaOptions(4096, 4 << 20, 20_000, 4_000, 1_500, 256 << 10);
        try (Replicas replicas = new Replicas(protocol, options, 1)) {
            for (int i = 0; i < 30; i++) {
                replicas.apply(replicas.put("k" + i % 4, "v".repeat(70_000)));
            }
            replicas.pass(SECOND);
            MemoryDisk disk = replicas.disk(replicas.id(replicas.leader()));
            Path checkpoint = DATA.resolve(disk.list(DATA).stream()
                    .filter(name -> name.contains("checkpoint"))
                    .findFirst()
                    .orElseThrow());
            ByteBuffer old = ByteBuffer.wrap(text(disk, checkpoint).getBytes(ISO_8859_1));
            int first = FileHeader.CHECKPOINT.bytes();
            int second = first + Long.BYTES + old.getInt(first);
            int length = Long.BYTES + old.getInt(second);
            try (DiskFile file = disk.open(checkpoint)) {
                file.write(old.slice(second, length), first);
                file.write(old.slice(first, second - first), first + length);
            }
            assertContains(intactSnapshots(disk).get(0), disk, "exchanged blocks");
        }
    }

    private static String text(MemoryDisk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path)) {
            byte[] bytes = new byte[(int) file.size()];
            file.read(ByteBuffer.wrap(bytes), 0);
            return new String(bytes, ISO_8859_1);
        }
    }

    private static void write(Replicas replicas, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            replicas.apply(replicas.put(prefix + "/" + i, "v"));
        }
    }

    /** Changes a byte of a log, a checkpoint or a snapshot, or makes it unreadable. The zeros at the end are left out. */
    private static String damage(MemoryDisk disk, SplittableRandom random) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : List.of(DATA, DATA.resolve("snapshots"))) {
            disk.list(folder).stream()
                    .filter(name -> name.contains("-"))
                    .forEach(name -> files.add(folder.resolve(name)));
        }
        Path path = files.get(random.nextInt(files.size()));
        try (DiskFile file = disk.open(path)) {
            byte[] bytes = new byte[(int) file.size()];
            file.read(ByteBuffer.wrap(bytes), 0);
            int end = bytes.length;
            while (bytes[end - 1] == 0) {
                end--;
            }
            int at = random.nextInt(end);
            if (random.nextInt(4) == 0) {
                disk.makeUnreadable(path, at);
            }
            bytes[at] ^= 1;
            file.write(ByteBuffer.wrap(bytes), 0);
            return path + " at " + at;
        }
    }

    private static List<State> intactSnapshots(MemoryDisk disk) throws IOException {
        List<State> states = new ArrayList<>();
        for (SnapshotReference snapshot : SnapshotStore.newestFirst(disk, DATA)) {
            try {
                states.add(SnapshotStore.read(disk, DATA, new EtcdMachine(), snapshot)
                        .state());
            } catch (DiskException damaged) {
                // Nothing is demanded of this one.
            }
        }
        return states;
    }

    private static void assertContains(State committed, MemoryDisk disk, String damage) throws IOException {
        List<String> report = new ArrayList<>();
        State salvaged = (State) Survivor.read(disk, DATA, report::add).backup().state();
        for (KeyValue kv : committed.store().keys().values()) {
            assertEquals(
                    kv.createRevision(),
                    salvaged.store().get(kv.key()).createRevision(),
                    () -> kv + "; " + damage + "; " + report);
        }
        assertTrue(salvaged.revision() >= committed.revision(), damage);
    }
}
