package dev.quorate.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * All znodes. A change copies the znodes above it and shares everything else.
 *
 * @param root the znode {@code /}
 */
public record Tree(Node root) {
    /** The znode with this path, if there is one. */
    public Optional<Node> get(String path) {
        return line(names(path)).map(line -> line.getLast());
    }

    /** The tree with a new znode. Its parent must exist, and the znode must not. */
    Tree create(String path, Content content) {
        String name = Path.name(path);
        return change(Path.parent(path), parent -> parent.create(name, Node.leaf(content), content.czxid()));
    }

    /** The tree without a znode that exists and has no children. */
    Tree delete(String path, long zxid) {
        return change(Path.parent(path), parent -> parent.delete(Path.name(path), zxid));
    }

    /** The tree with another znode in place of one that exists. */
    Tree with(String path, Node node) {
        return change(path, old -> node);
    }

    private Tree change(String path, UnaryOperator<Node> change) {
        List<String> names = names(path);
        List<Node> line = line(names).orElseThrow();
        Node changed = change.apply(line.get(names.size()));
        for (int i = names.size() - 1; i >= 0; i--) {
            changed = line.get(i).replace(names.get(i), line.get(i + 1), changed);
        }
        return new Tree(changed);
    }

    /** The znodes from the root along these names. Empty if one is missing. */
    private Optional<List<Node>> line(List<String> names) {
        List<Node> line = new ArrayList<>();
        line.add(root);
        for (String name : names) {
            Optional<Node> child = line.getLast().child(name);
            if (child.isEmpty()) {
                return Optional.empty();
            }
            line.add(child.get());
        }
        return Optional.of(line);
    }

    /** The names on a path. A path that no znode can have contains an empty name. */
    private static List<String> names(String path) {
        List<String> names = new ArrayList<>();
        // ZooKeeper finds the root under the empty path, too.
        if (path.equals(Path.ROOT) || path.isEmpty()) {
            return names;
        }
        if (!path.startsWith("/")) {
            names.add("");
            return names;
        }
        for (int start = 1; start <= path.length(); ) {
            int slash = path.indexOf('/', start);
            int end = slash < 0 ? path.length() : slash;
            names.add(path.substring(start, end));
            start = end + 1;
        }
        return names;
    }
}
