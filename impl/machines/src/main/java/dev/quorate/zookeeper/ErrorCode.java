package dev.quorate.zookeeper;

import java.util.Arrays;
import java.util.Optional;

/** The errors that ZooKeeper's clients know, with ZooKeeper's numbers. */
public enum ErrorCode {
    OK(0),
    SYSTEM_ERROR(-1),
    /** In the answer to a transaction of several operations: this one was not tried, because an earlier one failed. */
    RUNTIME_INCONSISTENCY(-2),
    MARSHALLING_ERROR(-5),
    UNIMPLEMENTED(-6),
    BAD_ARGUMENTS(-8),
    NEW_CONFIG_NO_QUORUM(-13),
    RECONFIG_IN_PROGRESS(-14),
    NO_NODE(-101),
    NO_AUTH(-102),
    BAD_VERSION(-103),
    NO_CHILDREN_FOR_EPHEMERALS(-108),
    NODE_EXISTS(-110),
    NOT_EMPTY(-111),
    SESSION_EXPIRED(-112),
    INVALID_ACL(-114),
    AUTH_FAILED(-115),
    SESSION_MOVED(-118),
    NO_WATCHER(-121),
    RECONFIG_DISABLED(-123);

    private final int number;

    ErrorCode(int number) {
        this.number = number;
    }

    /** ZooKeeper's number for the error, which is sent to clients. */
    public int number() {
        return number;
    }

    /** The error with this number, if it is one of these. */
    public static Optional<ErrorCode> of(int number) {
        return Arrays.stream(values()).filter(code -> code.number == number).findFirst();
    }
}
