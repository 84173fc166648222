package dev.quorate.server.replica;

import org.openjdk.jol.info.GraphStats;

/** Measures objects with JOL. */
public final class HeapSize {
    static {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
    }

    private HeapSize() {}

    /** The bytes of everything that these objects reach. What they share counts once. */
    public static long of(Object... roots) {
        return GraphStats.parseInstance(roots).totalSize();
    }
}
