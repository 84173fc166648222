package dev.quorate.zookeeper;

/**
 * The numbers that a client learns about a znode. A zxid is the number of a command in the log.
 *
 * @param czxid the zxid that created the znode
 * @param mzxid the zxid that last changed its data
 * @param ctime when it was created, in milliseconds since 1970
 * @param mtime when its data last changed
 * @param version the number of changes of its data
 * @param cversion the number of children created and deleted
 * @param aversion the number of changes of its access control list
 * @param ephemeralOwner the session that it belongs to, if it is ephemeral; otherwise 0
 * @param dataLength the length of its data in bytes
 * @param numChildren the number of its children
 * @param pzxid the zxid that last created or deleted a child
 */
public record Stat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {}
