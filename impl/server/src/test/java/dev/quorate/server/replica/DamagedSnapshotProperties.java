package dev.quorate.server.replica;

import static dev.quorate.server.replica.Replicas.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.snapshots.SnapshotScrubber;
import dev.quorate.server.storage.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** A replica finds out that its snapshot is damaged, and writes it again, without help from a client or an operator. */
@PropertyDefaults(tries = 9, shrinking = ShrinkingMode.OFF)
@Tag("long")
class DamagedSnapshotProperties {
    private static final Path FOLDER = Path.of("data", "snapshots");

    enum Damage {
        FLIPPED,
        SHORTENED,
        UNREADABLE,
        DELETED
    }

    /** What happens to each later snapshot. */
    enum Obstacle {
        SPOILED_AGAIN,
        REFUSED,
        NO_SPACE,
        HANGS
    }

    /** @param kept with 0, the snapshot is of the present state, so the new one has the same name */
    @Property
    void aFollowerThatNeedsItCatchesUp(
            @ForAll TestAdapters protocol,
            @ForAll Damage damage,
            @ForAll @IntRange(max = 3) int kept,
            @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, options(kept), seed)) {
            NodeId owner = cluster.id(cluster.leader());
            List<NodeId> others =
                    TestAdapters.NODES.stream().filter(id -> !id.equals(owner)).toList();
            cluster.pass(SECOND);
            cluster.stop(others.get(0));
            writeAndDamage(cluster, owner, damage, seed);
            cluster.stop(others.get(1));
            cluster.start(others.get(0));
            assertTrue(cluster.until(() -> cluster.at(others.get(0)).value("k").isPresent(), 10 * SECOND));
            assertRepaired(cluster, owner);
        }
    }

    @Property
    void aLeaderThatCannotReplaceItMakesWay(
            @ForAll TestAdapters protocol, @ForAll Damage damage, @ForAll Obstacle obstacle, @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, options(2), seed)) {
            NodeId owner = cluster.id(cluster.leader());
            NodeId follower = TestAdapters.NODES.stream()
                    .filter(id -> !id.equals(owner))
                    .findFirst()
                    .orElseThrow();
            cluster.pass(SECOND);
            cluster.stop(follower);
            writeAndDamage(cluster, owner, damage, seed);
            MemoryDisk disk = cluster.disks.get(owner);
            switch (obstacle) {
                case SPOILED_AGAIN -> disk.spoilsSnapshots = file -> damage(disk, file, damage, seed);
                case REFUSED -> disk.refusesSnapshots = true;
                case NO_SPACE -> disk.nearlyFull = true;
                case HANGS -> hangWrites(cluster.at(owner));
            }
            cluster.start(follower);
            assertTrue(cluster.until(() -> cluster.at(follower).value("k").isPresent(), 10 * SECOND));
            cluster.stop(owner);
            cluster.apply(cluster.put("k", "w"));
        }
    }

    @Property
    void itIsFoundEvenIfNobodyNeedsIt(
            @ForAll TestAdapters protocol,
            @ForAll Damage damage,
            @ForAll @IntRange(max = 2) int node,
            @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, options(2), seed)) {
            NodeId owner = TestAdapters.NODES.get(node);
            writeAndDamage(cluster, owner, damage, seed);
            cluster.delayTasks();
            cluster.jump(owner, SnapshotScrubber.EVERY_MICROS);
            cluster.pass(SECOND);
            cluster.continueTasks();
            cluster.delayTasks();
            cluster.pass(SECOND);
            assertTrue(cluster.at(owner).replica.status().alarms().toString().contains("snapshot is damaged"));
            cluster.continueTasks();
            cluster.pass(5 * SECOND);
            assertRepaired(cluster, owner);
        }
    }

    @Property(tries = 3)
    void aLeaderThatCannotWriteOneStopsItsLogUntilItCan(
            @ForAll TestAdapters protocol, @ForAll boolean lacksSpace, @ForAll boolean isDamaged, @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, options(2), seed)) {
            Replicas.Running sick = cluster.leader();
            if (isDamaged) {
                writeAndDamage(cluster, cluster.id(sick), Damage.FLIPPED, seed);
            }
            long before = sick.replica.status().lastIndex();
            MemoryDisk disk = cluster.disks.get(cluster.id(sick));
            disk.refusesSnapshots = !lacksSpace;
            disk.nearlyFull = lacksSpace;
            cluster.jump(cluster.id(sick), isDamaged ? SnapshotScrubber.EVERY_MICROS : 0);
            for (int i = 0; i < 200; i++) {
                cluster.apply(cluster.put("k", "v" + i));
                cluster.pass(SECOND / 10);
            }
            assertTrue(sick.replica.status().lastIndex() < before + 100);
            assertTrue(sick.replica.status().alarms().toString().contains("completes no snapshot"));

            disk.refusesSnapshots = false;
            disk.nearlyFull = false;
            assertTrue(cluster.until(() -> sick.value("k").equals(Optional.of("v199")), 20 * SECOND));
            assertEquals(List.of(), sick.replica.status().alarms());
        }
    }

    @Property(tries = 6)
    void itReplacesNoPartOfTheLog(@ForAll TestAdapters protocol, @ForAll long seed) {
        try (Replicas cluster = new Replicas(protocol, options(10), seed)) {
            NodeId owner = cluster.id(cluster.leader());
            MemoryDisk disk = cluster.disks.get(owner);
            while (disk.list(FOLDER).isEmpty()) {
                cluster.apply(cluster.put("k", "v"));
            }
            disk.list(FOLDER).forEach(name -> disk.delete(FOLDER.resolve(name)));
            cluster.jump(owner, SnapshotScrubber.EVERY_MICROS);
            cluster.pass(SECOND);
            cluster.delayTasks();
            for (int i = 0; i < 12; i++) {
                cluster.apply(cluster.put("k", "v"));
            }
            assertEquals(0, cluster.at(owner).replica.status().snapshotIndex());
        }
    }

    /** A task that writes a snapshot never ends. All others do. */
    private static void hangWrites(Replicas.Running sick) {
        sick.beforePiece = () -> {
            throw new CancellationException();
        };
        sick.background = task -> {
            try {
                task.run();
            } catch (CancellationException hangs) {
                // The replica gets no result.
            }
        };
    }

    private static ReplicaOptions options(int kept) {
        return new ReplicaOptions(64, 1 << 16, 1000, 40, kept, 200);
    }

    private static void writeAndDamage(Replicas cluster, NodeId owner, Damage damage, long seed) {
        while (cluster.at(owner).replica.status().snapshotIndex() == 0) {
            cluster.apply(cluster.put("k", "v"));
            cluster.pass(SECOND / 100);
        }
        cluster.pass(SECOND);
        MemoryDisk disk = cluster.disks.get(owner);
        disk.list(FOLDER).forEach(name -> damage(disk, FOLDER.resolve(name), damage, seed));
    }

    private static void damage(MemoryDisk disk, Path path, Damage damage, long seed) {
        try (DiskFile file = disk.open(path)) {
            long at = new SplittableRandom(seed).nextLong(file.size());
            ByteBuffer old = ByteBuffer.allocate(1);
            file.read(old, at);
            switch (damage) {
                case FLIPPED -> file.write(ByteBuffer.wrap(new byte[] {(byte) ~old.get(0)}), at);
                case SHORTENED -> file.truncate(at);
                case UNREADABLE -> disk.makeUnreadable(path, (int) at);
                case DELETED -> disk.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertRepaired(Replicas cluster, NodeId owner) {
        assertEquals(List.of(), cluster.at(owner).replica.status().alarms());
        cluster.restart(owner, cluster.disk(owner));
        assertEquals(Optional.of("v"), cluster.at(owner).value("k"));
        cluster.apply(cluster.put("k", "w"));
    }
}
