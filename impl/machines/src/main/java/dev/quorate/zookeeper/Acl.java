package dev.quorate.zookeeper;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry of an access control list: it grants permissions to an identity.
 *
 * @param permissions a sum of {@link #READ}, {@link #WRITE}, {@link #CREATE}, {@link #DELETE} and {@link #ADMIN}
 */
public record Acl(int permissions, Identity identity) {
    public static final int READ = 1;
    public static final int WRITE = 2;
    /** May create children. */
    public static final int CREATE = 4;
    /** May delete children. */
    public static final int DELETE = 8;
    /** May change the list. */
    public static final int ADMIN = 16;

    /** Everybody may do everything. */
    public static final List<Acl> OPEN = List.of(new Acl(READ | WRITE | CREATE | DELETE | ADMIN, Identity.ANYONE));

    /** No request has a longer list. But each {@code auth} in it stands for many identities. */
    private static final int MAX_CHARACTERS = 1 << 20;

    /** With more, comparing each with each entry would let one multi take seconds. */
    private static final int FEW_IDENTITIES = 4;

    /** Everybody may read. */
    public static final List<Acl> READ_ONLY = List.of(new Acl(READ, Identity.ANYONE));

    /**
     * Whether a list grants a permission to a client.
     *
     * @param permissions the permissions, of which one is enough
     */
    public static boolean allows(List<Acl> list, int permissions, List<Identity> client) {
        Collection<Identity> own = client.size() > FEW_IDENTITIES ? new HashSet<>(client) : client;
        return list.isEmpty()
                || client.stream().anyMatch(identity -> identity.scheme().equals("super"))
                || granted(list, permissions).anyMatch(one -> one.equals(Identity.ANYONE) || own.contains(one))
                || client.stream()
                        .flatMap(identity -> identity.addresses().stream())
                        .anyMatch(address -> granted(list, permissions)
                                .anyMatch(one -> one.addresses()
                                        .filter(range -> range.contains(address))
                                        .isPresent()));
    }

    private static Stream<Identity> granted(List<Acl> list, int permissions) {
        return list.stream()
                .filter(entry -> (entry.permissions & permissions) != 0)
                .map(Acl::identity);
    }

    /**
     * The list that a znode gets if a client asks for this one: without duplicates, and with the client's own identities
     * in place of the scheme {@code auth}. Empty if the list is invalid.
     */
    static Optional<List<Acl>> resolve(List<Acl> list, List<Identity> client) {
        if (characters(list, client) > MAX_CHARACTERS) {
            return Optional.empty();
        }
        List<Acl> resolved = list.stream()
                .distinct()
                .flatMap(entry -> entry.identity.scheme().equals("auth")
                        ? client.stream().filter(Identity::isAuthenticated).map(id -> new Acl(entry.permissions, id))
                        : Stream.of(entry))
                .toList();
        boolean valid = !resolved.isEmpty()
                && resolved.stream().allMatch(entry -> entry.identity.isValid())
                && (client.stream().anyMatch(Identity::isAuthenticated)
                        || list.stream()
                                .noneMatch(entry -> entry.identity.scheme().equals("auth")));
        return valid ? Optional.of(resolved) : Optional.empty();
    }

    /** The most characters that a list can have once each {@code auth} is resolved. */
    static long characters(List<Acl> list, List<Identity> client) {
        long own = client.stream().mapToLong(Identity::length).sum();
        return list.stream()
                .mapToLong(entry -> entry.identity.scheme().equals("auth") ? own : entry.identity.length())
                .sum();
    }

    /** This entry as it is shown to clients that must not see the hash of a password. */
    Acl withoutHash() {
        return identity.scheme().equals("digest")
                ? new Acl(permissions, new Identity("digest", identity.id().replaceAll(":.*", ":x")))
                : this;
    }
}
