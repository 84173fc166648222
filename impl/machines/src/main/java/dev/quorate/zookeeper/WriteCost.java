package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Operation.Check;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Delete;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetAcl;
import dev.quorate.zookeeper.Operation.SetData;
import java.util.List;

/**
 * Bounds what a write costs each replica beyond its length, whatever the tree is by then. The unit is what one byte of a usual
 * request costs: a tenth of a microsecond, or ten bytes of memory. Only a server asks this, before the log.
 */
public final class WriteCost {
    /** A server refuses a write that costs more. */
    public static final long MAX = 4 << 20;

    /** The end of a session must not fail. So a server refuses an ephemeral znode that would make it cost more. */
    public static final long MAX_OF_SESSION_END = 4 * MAX;

    private static final long REFUSED = MAX + 1;

    /** Each later operation on a znode reads or hashes its access control list, at about one unit for each entry. */
    private static final int MAX_ENTRIES = 128;

    private static final int MAX_LIST_CHARACTERS = 8 << 10;

    /** Addresses are also parsed each time. This has room for a full list of IPv4 ranges. */
    private static final int MAX_ADDRESS_CHARACTERS = 2_400;

    /** The memory of an entry, besides its characters. */
    private static final int PER_ENTRY = 16;

    /** Each operation copies the znodes above its own. */
    private static final int PER_LEVEL = 16;

    private static final int MAX_DEPTH = 128;

    /** With a new list, the data is hashed again. It may have a megabyte, and the JVM may not have compiled that code yet. */
    private static final int PER_NEW_LIST = 256 << 10;

    /** The memory of a znode, with a sequence number and its place in an index. */
    private static final int ZNODE_BYTES = 500;

    /** That of an entry in its list. */
    private static final int ENTRY_BYTES = 128;

    private WriteCost() {}

    /** The cost of an operation of a client with these identities; more than {@link #MAX} if it must be refused. */
    public static long of(Operation operation, List<Identity> client) {
        return switch (operation) {
            case Multi multi ->
                multi.operations().stream().mapToLong(part -> of(part, client)).sum();
            case Create create ->
                // A still deeper path has no parent, and gets the error that ZooKeeper gives.
                depth(create.path()) == MAX_DEPTH + 1 ? REFUSED : ofPath(create.path()) + ofList(create.acl(), client);
            case SetAcl set -> ofPath(set.path()) + ofList(set.acl(), client) + PER_NEW_LIST;
            case SetData set -> ofPath(set.path());
            case Delete delete -> ofPath(delete.path());
            case Check check -> ofPath(check.path());
        };
    }

    /** By how many bytes an operation can let the state grow. A name is also in the path that an index has. */
    public static long growth(Operation operation, List<Identity> client) {
        return switch (operation) {
            case Multi multi ->
                multi.operations().stream()
                        .mapToLong(part -> growth(part, client))
                        .sum();
            case Create create ->
                ZNODE_BYTES
                        + 2L * Character.BYTES * create.path().length()
                        + create.data().orElse("").length()
                        + bytes(create.acl(), client);
            case SetAcl set -> bytes(set.acl(), client);
            case SetData set -> set.data().orElse("").length();
            default -> 0;
        };
    }

    private static long bytes(List<Acl> list, List<Identity> client) {
        return list.equals(Acl.OPEN)
                ? 0
                : ENTRY_BYTES * entries(list, client) + Character.BYTES * Acl.characters(list, client);
    }

    /** What the end of a session costs. It deletes all ephemeral znodes in one step. */
    public static long ofEnd(Session session) {
        return session.ephemerals().stream().mapToLong(WriteCost::ofEphemeral).sum();
    }

    /** How much an operation may add to {@link #ofEnd}. */
    public static long addedToEnd(Operation operation) {
        if (operation instanceof Multi multi) {
            return multi.operations().stream().mapToLong(WriteCost::addedToEnd).sum();
        }
        return operation instanceof Create create
                        && (create.mode() == CreateMode.EPHEMERAL || create.mode() == CreateMode.EPHEMERAL_SEQUENTIAL)
                ? ofEphemeral(create.path())
                : 0;
    }

    private static long ofEphemeral(String path) {
        return ofPath(path) + path.length();
    }

    private static long ofPath(String path) {
        return MAX_ENTRIES + PER_LEVEL * depth(path);
    }

    private static long depth(String path) {
        return path.chars().filter(character -> character == '/').count();
    }

    /** Each {@code auth} stands for all identities of the client. */
    private static long entries(List<Acl> list, List<Identity> client) {
        return list.stream()
                .mapToLong(entry -> entry.identity().scheme().equals("auth") ? client.size() : 1)
                .sum();
    }

    private static long ofList(List<Acl> list, List<Identity> client) {
        long entries = entries(list, client);
        long characters = Acl.characters(list, client);
        long ofAddresses = list.stream()
                .map(Acl::identity)
                .filter(one -> one.scheme().equals("ip"))
                .mapToLong(one -> one.id().length())
                .sum();
        return entries > MAX_ENTRIES || characters > MAX_LIST_CHARACTERS || ofAddresses > MAX_ADDRESS_CHARACTERS
                ? REFUSED
                : PER_ENTRY * entries + characters / 4;
    }
}
