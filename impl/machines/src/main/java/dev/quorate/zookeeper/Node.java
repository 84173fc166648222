package dev.quorate.zookeeper;

import static java.util.Objects.requireNonNull;

import dev.quorate.zookeeper.Lifetime.Ephemeral;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A znode and everything below it.
 *
 * @param contentDigest the hash of the content; cached, so that a change of the children does not hash the data again
 * @param created the number of children ever created. It is the number of the next sequential child
 * @param pzxid the zxid that last created or deleted a child
 * @param children the children by name
 * @param summary sums over this znode and everything below it
 */
public record Node(
        Content content,
        long contentDigest,
        int created,
        long pzxid,
        PSortedMap<String, Node> children,
        Summary summary) {
    /** A new znode. */
    static Node leaf(Content content) {
        return of(content, 0, content.czxid(), TreePMap.empty());
    }

    /** A znode with children that exist already. */
    public static Node of(Content content, int created, long pzxid, PSortedMap<String, Node> children) {
        long digest = Summary.digest(content);
        Summary summary = Summary.of(content, digest).plus(Summary.of(created, pzxid));
        for (Map.Entry<String, Node> child : children.entrySet()) {
            summary = summary.plus(child.getValue().summary.named(child.getKey()));
        }
        return new Node(content, digest, created, pzxid, children, summary);
    }

    Optional<Node> child(String name) {
        return Optional.ofNullable(children.get(name));
    }

    Node withContent(Content changed) {
        long digest = Summary.digest(changed);
        Summary sum = summary.plus(Summary.ofChange(content, changed, digest - contentDigest));
        return new Node(changed, digest, created, pzxid, children, sum);
    }

    /** This znode after a new child was created. */
    Node create(String name, Node child, long zxid) {
        Summary sum = withoutCounts().plus(Summary.of(created + 1, zxid)).plus(child.summary.named(name));
        return new Node(content, contentDigest, created + 1, zxid, children.plus(name, child), sum);
    }

    /** This znode after a child was deleted. */
    Node delete(String name, long zxid) {
        Node child = requireNonNull(children.get(name));
        Summary sum = withoutCounts().plus(Summary.of(created, zxid)).minus(child.summary.named(name));
        return new Node(content, contentDigest, created, zxid, children.minus(name), sum);
    }

    private Summary withoutCounts() {
        return summary.minus(Summary.of(created, pzxid));
    }

    /** This znode after something has changed in a child or below it. */
    Node replace(String name, Node before, Node child) {
        Summary sum = summary.minus(before.summary.named(name)).plus(child.summary.named(name));
        return new Node(content, contentDigest, created, pzxid, children.plus(name, child), sum);
    }

    Stat stat() {
        return new Stat(
                content.czxid(),
                content.mzxid(),
                content.ctime(),
                content.mtime(),
                content.version(),
                // cversion counts creations and deletions, and created - children.size() were deleted.
                2 * created - children.size(),
                content.aversion(),
                content.lifetime() instanceof Ephemeral ephemeral ? ephemeral.session() : 0,
                content.length(),
                children.size(),
                pzxid);
    }
}
