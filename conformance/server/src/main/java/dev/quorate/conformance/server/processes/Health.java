package dev.quorate.conformance.server.processes;

import dev.quorate.checker.model.Folders;
import dev.quorate.server.storage.DiskFullException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Looks for servers that print errors, or use too much memory or disk. */
final class Health {
    /** For the JVM itself, besides the heap. */
    private static final long JVM_MEMORY = 768L << 20;
    /** Two segments and two checkpoints, and everything that a run can write in between. */
    private static final long MAX_DISK = 320L << 20;
    /** So many copies of the state may be on disk: two snapshots, one that arrives, and the writes since the first. */
    private static final int COPIES = 4;

    private static final Pattern ERROR = Pattern.compile("ERROR|Exception in thread|OutOfMemoryError");

    /** The run fills disks on purpose, so this error is expected. */
    private static final String FULL_DISK = DiskFullException.PREFIX;

    private Health() {}

    /** The problems of all servers, while they run. */
    static List<String> problems(Processes cluster, long stateBytes) {
        List<String> problems = new ArrayList<>();
        long maxMemory = JVM_MEMORY + BulkData.heap(stateBytes);
        long maxDisk = MAX_DISK + COPIES * stateBytes;
        for (int i = 0; i < cluster.size(); i++) {
            String name = "server " + (i + 1);
            error(cluster.process(i).printed()).ifPresent(line -> problems.add(name + " printed an error: " + line));
            long memory = cluster.process(i).peakMemory();
            if (memory > maxMemory) {
                problems.add("%s used %,d MiB of memory; expected at most %,d"
                        .formatted(name, memory >> 20, maxMemory >> 20));
            }
            long disk = Folders.size(cluster.server(i).data());
            if (disk > maxDisk) {
                problems.add("%s has %,d MiB of data; expected at most %,d".formatted(name, disk >> 20, maxDisk >> 20));
            }
        }
        return problems;
    }

    private static Optional<String> error(List<String> lines) {
        return lines.stream()
                .filter(line -> ERROR.matcher(line).find() && !line.contains(FULL_DISK))
                .findFirst();
    }
}
