package dev.quorate.zookeeper;

import dev.quorate.summary.Hash;
import java.util.List;

/**
 * Sums over znodes. A change updates them without a look at the rest of the tree.
 *
 * @param znodes the number of znodes
 * @param names the memory of their names
 * @param data the length of their data
 * @param acls the memory that their ACLs take, approximately
 * @param indexed the number of those that are not persistent. An index has the whole path of each
 * @param paths the length of these paths, from the top of this subtree
 * @param digest a 64-bit hash of everything that clients can see. Servers compare it to detect accidents
 */
record Summary(int znodes, long names, long data, long acls, int indexed, long paths, long digest) {
    // Different kinds of parts have different hashes, even if they contain the same values.
    private static final long CONTENT = 1;
    private static final long CHILDREN = 2;
    private static final long CHILD = 3;

    /** The bytes that the objects of an ACL entry take beside its text. */
    private static final long ACL_OVERHEAD = 128;

    static long digest(Content content) {
        Hash hash = new Hash(CONTENT).add(content.czxid()).add(content.ctime());
        hash.add(content.mzxid()).add(content.mtime()).add(content.version()).add(content.aversion());
        hash.add(content.lifetime().code());
        content.acl()
                .forEach(acl -> hash.add(acl.permissions())
                        .add(acl.identity().scheme())
                        .add(acl.identity().id()));
        content.data().ifPresent(hash::add);
        return hash.end();
    }

    /** A znode without its children. */
    static Summary of(Content content, long digest) {
        int indexed = content.lifetime() instanceof Lifetime.Persistent ? 0 : 1;
        return new Summary(1, 0, content.length(), bytes(content.acl()), indexed, 0, digest);
    }

    /** The difference between two contents of one znode. A multi may change the data 30,000 times, beside a long list. */
    static Summary ofChange(Content before, Content after, long digests) {
        long acls = after.acl().equals(before.acl()) ? 0 : bytes(after.acl()) - bytes(before.acl());
        return new Summary(0, 0, after.length() - before.length(), acls, 0, 0, digests);
    }

    /** All znodes with the usual ACL share one list. */
    private static long bytes(List<Acl> acl) {
        return acl.equals(Acl.OPEN)
                ? 0
                : acl.stream()
                        .mapToLong(entry -> ACL_OVERHEAD
                                + entry.identity().scheme().length()
                                + bytes(entry.identity().id()))
                        .sum();
    }

    /** One character beyond Latin-1 makes the JVM use two bytes for each. */
    private static long bytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return 2L * text.length();
            }
        }
        return text.length();
    }

    /** The numbers that a znode keeps about its children. */
    static Summary of(int created, long pzxid) {
        return new Summary(
                0, 0, 0, 0, 0, 0, new Hash(CHILDREN).add(created).add(pzxid).end());
    }

    /** This subtree as a part of its parent's. */
    Summary named(String name) {
        return new Summary(
                znodes,
                names + bytes(name),
                data,
                acls,
                indexed,
                paths + indexed * (1L + name.length()),
                new Hash(CHILD).add(name).add(digest).end());
    }

    Summary plus(Summary other) {
        return new Summary(
                znodes + other.znodes,
                names + other.names,
                data + other.data,
                acls + other.acls,
                indexed + other.indexed,
                paths + other.paths,
                digest + other.digest);
    }

    Summary minus(Summary other) {
        return new Summary(
                znodes - other.znodes,
                names - other.names,
                data - other.data,
                acls - other.acls,
                indexed - other.indexed,
                paths - other.paths,
                digest - other.digest);
    }
}
