package dev.quorate.zookeeper;

import java.util.Optional;

/**
 * The data that {@code listquota} shows. Clients keep the limits of {@code /app} in {@code /zookeeper/quota/app}. They
 * also create a znode there that says how much {@code /app} takes. The servers keep it correct. As in ZooKeeper's
 * default configuration, nobody enforces the limits.
 */
final class Quota {
    private static final String FOLDER = "/zookeeper/quota";
    private static final String USAGE = "/zookeeper_stats";

    private Quota() {}

    /** The znode at a path, as clients see it. Its data is computed if it says how much another znode takes. */
    static Optional<Node> node(State s, String path) {
        Optional<Node> node = s.tree().get(path);
        return path.startsWith(FOLDER) && path.endsWith(USAGE)
                ? node.map(stored -> stored.withContent(stored.content().showing(usage(s, path))))
                : node;
    }

    private static String usage(State s, String path) {
        String limited = path.substring(FOLDER.length(), path.length() - USAGE.length());
        Optional<Summary> sum =
                s.tree().get(limited.isEmpty() ? Path.ROOT : limited).map(Node::summary);
        return "count=" + sum.map(Summary::znodes).orElse(0) + ",bytes="
                + sum.map(Summary::data).orElse(0L);
    }
}
