package dev.quorate.server.service;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;

/** Notices that the heap is about to run out. It knows only G1, which a server uses, and which avoids full collections if it can. */
final class HeapPressure {
    private final long collectionsBefore = fullCollections();

    /**
     * Whether there was a full collection since this object was made, and the old generation took over two thirds of
     * the heap after its last collection.
     */
    boolean isHigh() {
        return fullCollections() > collectionsBefore
                && ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getName().equals("G1 Old Gen"))
                        .anyMatch(pool -> pool.getCollectionUsage().getUsed()
                                > Runtime.getRuntime().maxMemory() / 3 * 2);
    }

    private static long fullCollections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals("G1 Old Generation"))
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }
}
