package dev.quorate.zookeeper;

import java.util.List;
import java.util.Optional;

/**
 * A change of the tree that a client asks for. Data are bytes, one character for each (ISO-8859-1), like the name of a
 * {@link dev.quorate.core.Command}. ZooKeeper distinguishes a znode with no data from one with 0 bytes.
 */
public sealed interface Operation {
    /** An operation that expects any version of the znode. */
    int ANY_VERSION = -1;

    /**
     * Creates a znode. Also stands for ZooKeeper's create2, createContainer and createTTL.
     *
     * @param timeToLive in milliseconds; only for modes with a time to live, otherwise -1
     */
    record Create(String path, Optional<String> data, List<Acl> acl, CreateMode mode, long timeToLive)
            implements Operation {}

    record Delete(String path, int version) implements Operation {}

    record SetData(String path, Optional<String> data, int version) implements Operation {}

    record SetAcl(String path, List<Acl> acl, int version) implements Operation {}

    /** Fails unless the znode has this version. */
    record Check(String path, int version) implements Operation {}

    /** Several operations that take effect together or not at all. */
    record Multi(List<Operation> operations) implements Operation {
        public Multi {
            if (operations.stream().anyMatch(Multi.class::isInstance)) {
                throw new IllegalArgumentException("a multi inside of another one");
            }
        }
    }
}
