package dev.quorate.zookeeper;

import java.util.Arrays;
import java.util.Optional;

/** The kinds of znodes, with ZooKeeper's numbers. */
public enum CreateMode {
    PERSISTENT(0, false),
    /** Deleted when its session ends. */
    EPHEMERAL(1, false),
    /** Its name ends with a number that its parent gives only once. */
    PERSISTENT_SEQUENTIAL(2, true),
    EPHEMERAL_SEQUENTIAL(3, true),
    /** Deleted some time after its last child. */
    CONTAINER(4, false),
    /** Deleted when it has had no children and no new data for a given time. */
    PERSISTENT_WITH_TTL(5, false),
    PERSISTENT_SEQUENTIAL_WITH_TTL(6, true);

    private final int number;
    private final boolean sequential;

    CreateMode(int number, boolean sequential) {
        this.number = number;
        this.sequential = sequential;
    }

    /** ZooKeeper's number for this kind: the flags of a request. */
    public int number() {
        return number;
    }

    public boolean isSequential() {
        return sequential;
    }

    public boolean hasTimeToLive() {
        return this == PERSISTENT_WITH_TTL || this == PERSISTENT_SEQUENTIAL_WITH_TTL;
    }

    /** The kind with this number, if there is one. */
    public static Optional<CreateMode> of(int number) {
        return Arrays.stream(values()).filter(mode -> mode.number == number).findFirst();
    }
}
