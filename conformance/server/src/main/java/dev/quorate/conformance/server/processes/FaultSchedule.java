package dev.quorate.conformance.server.processes;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Random faults for a cluster of processes. Kills, suspensions, new members and so on are sequences that go on side by side.
 * Each depends only on the seed, however long the faults of the others take.
 */
final class FaultSchedule {
    private static final long MIN_GAP_MILLIS = 200;
    private static final double OF_LEADER = 0.4;
    private static final double ALL_AT_ONCE = 0.15;
    /** No fault lasts longer than this many times the mean. */
    private static final int LONGEST = 4;

    /** The kinds of faults. */
    enum Kind {
        KILL,
        KILL_ALL,
        SUSPEND,
        /** Kills a server, deletes its data folder, and replaces the server. */
        EMPTY_DISK,
        /** Removes a server from the cluster, and adds it again with an empty disk. */
        REMOVE,
        /** Stops a server while most of a large state is replaced. */
        FALL_BEHIND,
        /** Lets a server write no more than a part of each file. */
        FILL_DISK,
        /** Cuts the link from one server to another. */
        CUT_ONE_WAY,
        /** Cuts both links between two servers. */
        CUT_BOTH_WAYS,
        /** Cuts all links from a server. */
        CUT_SENDING,
        /** Cuts all links to a server. */
        CUT_RECEIVING,
        /** Cuts all links from and to a server. */
        ISOLATE
    }

    /** The sequences, with the mean time between two faults and the mean length of one. */
    enum Sequence {
        KILLS(500, 250, Kind.KILL),
        SUSPENSIONS(3_500, 1_200, Kind.SUSPEND),
        MEMBERS(5_000, 1_000, Kind.EMPTY_DISK, Kind.REMOVE, Kind.FALL_BEHIND),
        FULL_DISKS(5_000, 1_500, Kind.FILL_DISK),
        CUTS(3_500, 1_500, Kind.CUT_ONE_WAY, Kind.CUT_BOTH_WAYS, Kind.CUT_SENDING, Kind.CUT_RECEIVING, Kind.ISOLATE);

        private final long gapMillis;
        private final long millis;

        @SuppressWarnings("ImmutableEnumChecker") // List.of makes it immutable.
        private final List<Kind> kinds;

        Sequence(long gapMillis, long millis, Kind... kinds) {
            this.gapMillis = gapMillis;
            this.millis = millis;
            this.kinds = List.of(kinds);
        }
    }

    /**
     * A fault.
     *
     * @param gapMillis how long to wait before it
     * @param millis how long it lasts
     * @param hitsLeader whether it hits the leader, if there is one
     * @param server the server that it hits otherwise, modulo the size of the cluster
     * @param other the other server of a cut, counted from the first
     * @param stalls whether a cut delays messages; otherwise it closes connections
     */
    record Fault(Kind kind, long gapMillis, long millis, boolean hitsLeader, int server, int other, boolean stalls) {}

    private final Map<Sequence, SplittableRandom> randoms = new EnumMap<>(Sequence.class);
    private final Map<Sequence, Integer> counts = new EnumMap<>(Sequence.class);

    FaultSchedule(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (Sequence sequence : Sequence.values()) {
            randoms.put(sequence, random.split());
        }
    }

    Fault next(Sequence sequence) {
        SplittableRandom random = randoms.get(sequence);
        boolean kills = sequence == Sequence.KILLS;
        // In turn, because a slow machine has time for a few faults only.
        Kind kind = sequence.kinds.get((counts.merge(sequence, 1, Integer::sum) - 1) % sequence.kinds.size());
        return new Fault(
                kills && random.nextDouble() < ALL_AT_ONCE ? Kind.KILL_ALL : kind,
                MIN_GAP_MILLIS + exponential(random, sequence.gapMillis),
                // Half of the killed servers are back before the others have noticed.
                kills && random.nextBoolean() ? 0 : exponential(random, sequence.millis),
                random.nextDouble() < OF_LEADER,
                random.nextInt(Integer.MAX_VALUE),
                random.nextInt(Integer.MAX_VALUE),
                random.nextBoolean());
    }

    private static long exponential(SplittableRandom random, long mean) {
        return Math.min(LONGEST * mean, Math.max(1, Math.round(-mean * Math.log1p(-random.nextDouble()))));
    }
}
