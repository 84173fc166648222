package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.State;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.storage.FileDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The last data folder has a damaged log. */
@Timeout(600)
@Tag("long")
class SalvageTest {
    @TempDir
    private Path folder;

    private static String key(int number) {
        return "key%04d".formatted(number);
    }

    private Path fill(String protocol, int keys) throws IOException {
        try (Site site = new Site(folder, "old", protocol, 1).start();
                EtcdClient client = site.client(1)) {
            for (int i = 0; i < keys; i++) {
                EtcdClient.await(client.put(key(i), "v"));
            }
            return site.data(1);
        }
    }

    private static Path file(Path data, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(one -> one.getFileName().toString().contains(prefix))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Changes one bit, or changes it back. */
    private static void flip(Path file, long at) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(at);
            int old = open.read();
            open.seek(at);
            open.write(old ^ 1);
        }
    }

    /** Checks that the folder yields the first keys without a gap, and returns how many. */
    private static int salvaged(Path data, List<String> report) throws IOException {
        State state = (State)
                Survivor.read(FileDisk.forReading(), data, report::add).backup().state();
        List<String> keys = List.copyOf(state.store().keys().keySet());
        assertEquals(IntStream.range(0, keys.size()).mapToObj(SalvageTest::key).toList(), keys);
        return keys.size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void everythingBeforeADamagedRecordIsRestored(String protocol) throws IOException {
        Path data = fill(protocol, 20);
        Path log = file(data, "log");
        flip(log, Files.readString(log, ISO_8859_1).indexOf(key(12)));
        assertTrue(Site.run(1, "snapshot", "verify", data).contains("12 keys"));
        try (Site young = new Site(folder, "young", protocol, 1)) {
            String output = young.restore(1, data);
            assertTrue(output.contains("DAMAGED: " + log + " is corrupt at byte"), output);
            assertTrue(output.matches("(?s).*LOST: all entries after entry \\d+.*"), output);
            Matcher lost =
                    Pattern.compile("LOST: records (\\d+) to (\\d+) of the log").matcher(output);
            assertTrue(lost.find() && Long.parseLong(lost.group(2)) - Long.parseLong(lost.group(1)) >= 7, output);
            assertTrue(output.contains("12 keys"), output);
            try (EtcdClient client = young.start().client(1)) {
                assertEquals(Optional.of("v"), EtcdClient.await(client.get(key(11))));
            }
        }
    }

    /** The folder has a snapshot and a checkpoint. */
    @Test
    void damageAnywhereCostsOnlyWhatFollowsAndIsNeverSilent() throws IOException {
        int keys = 150;
        Path data = fill("raft", keys);
        for (Path file : List.of(file(data, "log"), file(data, "checkpoint"))) {
            String contents = Files.readString(file, ISO_8859_1);
            int end = contents.length();
            while (contents.charAt(end - 1) == 0) {
                end--;
            }
            for (int at = 0; at < end; at += Math.max(1, end / 40)) {
                flip(file, at);
                List<String> report = new ArrayList<>();
                int found = salvaged(data, report);
                String story = file + " at " + at + ": " + found + " keys; " + report;
                assertTrue(story.contains("DAMAGED") || story.contains("damaged write"), story);
                assertTrue(found == keys || story.contains("LOST") || story.contains("dropped"), story);
                assertTrue(found > 0, "the snapshot is intact; " + story);
                // A checkpoint has a checksum for each block, not for each record.
                int next = file.equals(file(data, "log")) ? contents.indexOf(key(found + 1)) : -1;
                assertFalse(next >= 0 && next < at, key(found) + " is before the damage; " + story);
                flip(file, at);
            }
        }
    }
}
