package dev.quorate.zookeeper;

import dev.quorate.silence.SilentSessions;
import dev.quorate.summary.Hash;
import dev.quorate.zookeeper.Lifetime.Ephemeral;
import dev.quorate.zookeeper.Lifetime.Persistent;
import dev.quorate.zookeeper.Lifetime.TimeToLive;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * The state of a server. It depends only on the transactions that were applied, so servers that have applied the same
 * transactions are equal.
 *
 * @param zxid the number of transactions applied
 * @param tree the znodes
 * @param sessions the sessions that have not ended
 * @param temporary the paths of the containers and of the znodes with a time to live
 */
public record State(long zxid, Tree tree, Sessions sessions, PSortedSet<String> temporary) {
    static final String CONFIGURATION = "/zookeeper/config";

    /** The paths that cannot be deleted. */
    static final List<String> SPECIAL = List.of("/", "/zookeeper", "/zookeeper/quota", CONFIGURATION);

    /** Memory of a znode besides its name and its data. */
    private static final long OVERHEAD = 360;

    /** Memory of a path in an index, besides its characters. */
    private static final long INDEX_OVERHEAD = 96;

    private static final long STATE = 5;

    public static final State INITIAL = new State(0, initialTree(), Sessions.NONE, TreePSet.empty());

    /** ZooKeeper does not count its own znodes as created. So the first {@code cversion} of the root is -1. */
    private static Tree initialTree() {
        Content empty = Content.created(Optional.of(""), Acl.OPEN, new Persistent(), 0, 0);
        Node leaf = Node.leaf(empty);
        PSortedMap<String, Node> none = leaf.children();
        Node configuration = Node.leaf(empty.withAcl(Acl.READ_ONLY, -1));
        Node zookeeper = Node.of(empty, 0, 0, none.plus("config", configuration).plus("quota", leaf));
        return new Tree(Node.of(empty, 0, 0, none.plus("zookeeper", zookeeper)));
    }

    /** The number of znodes. */
    public int size() {
        return tree.root().summary().znodes();
    }

    /** How much memory the state takes, approximately. */
    public long bytes() {
        return bytes(tree.root().summary()) + OVERHEAD * sessions.byId().size();
    }

    static long bytes(Summary sum) {
        return sum.names()
                + sum.data()
                + sum.acls()
                + INDEX_OVERHEAD * sum.indexed()
                + Character.BYTES * sum.paths()
                + OVERHEAD * sum.znodes();
    }

    /** A 64-bit hash of the state, the same on every server. It detects accidents, not somebody who looks for collisions. */
    public long digest() {
        return new Hash(STATE).add(zxid).end()
                + tree.root().summary().digest()
                + sessions.digest()
                + sessions.silent().digest();
    }

    /**
     * Whether a container or a znode with a time to live is no longer used. The leader deletes those from time to time with
     * {@link Transaction.DeleteUnused}.
     *
     * @param time the present time in milliseconds since 1970
     */
    public boolean isUnused(String path, long time) {
        return tree.get(path)
                .filter(node -> node.children().isEmpty())
                .filter(node -> node.content().lifetime() instanceof TimeToLive limit
                        ? time - node.content().mtime() > limit.milliseconds()
                        : node.content().lifetime() instanceof Lifetime.Container && node.created() != 0)
                .isPresent();
    }

    /** The state after a leader has taken over. */
    public State keep(long keeper, long term) {
        return new State(zxid, tree, sessions.keep(keeper, term), temporary);
    }

    State nextZxid() {
        return new State(zxid + 1, tree, sessions, temporary);
    }

    State with(Tree changed) {
        return new State(zxid, changed, sessions, temporary);
    }

    public State with(long id, Session session) {
        return new State(zxid, tree, sessions.with(id, session), temporary);
    }

    public State with(SilentSessions silent) {
        return new State(zxid, tree, sessions.with(silent), temporary);
    }

    public State withoutSession(long id) {
        return new State(zxid, tree, sessions.without(id), temporary);
    }

    /** The state with a new znode. Its parent must exist, and the znode must not. */
    State create(String path, Content content) {
        return with(tree.create(path, content)).index(content.lifetime(), paths -> paths.plus(path));
    }

    /** The state without a znode that exists and has no children. */
    State delete(String path) {
        Lifetime lifetime = tree.get(path).orElseThrow().content().lifetime();
        return with(tree.delete(path, zxid)).index(lifetime, paths -> paths.minus(path));
    }

    private State index(Lifetime lifetime, UnaryOperator<PSortedSet<String>> change) {
        if (lifetime instanceof Persistent) {
            return this;
        } else if (lifetime instanceof Ephemeral ephemeral) {
            Session session = sessions.get(ephemeral.session()).orElseThrow();
            return with(ephemeral.session(), session.withEphemerals(change.apply(session.ephemerals())));
        }
        return new State(zxid, tree, sessions, change.apply(temporary));
    }
}
