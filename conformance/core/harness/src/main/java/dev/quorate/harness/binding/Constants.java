package dev.quorate.harness.binding;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The constants of a model, converted to the Java types that a binding needs. */
public final class Constants {
    /** The name of the constant for {@link #headStart}. */
    public static final String HEAD_START = "HeadStart";

    /**
     * The name of a constant that no spec has. If it is true, a simulation also checks the properties that fail at the
     * cause of a fault. They make a search faster. The course leaves them out, so that its readers see the harm.
     */
    public static final String ALL_PROPERTIES = "AllProperties";

    private final Map<String, Value> values;

    public Constants(Map<String, Value> values) {
        this.values = values;
    }

    /** All nodes of a cluster that is simulated, sorted; empty if a model names only the nodes of each role. */
    public List<NodeId> nodes() {
        return has("Node") ? List.copyOf(nodes("Node")) : List.of();
    }

    /**
     * The nodes in a set, sorted.
     *
     * @throws BadInputException if the constant is not a set
     */
    public Set<NodeId> nodes(String name) {
        return new TreeSet<>(elements(name, NodeId.class));
    }

    /**
     * The elements of a set, as Java objects.
     *
     * @throws BadInputException if the constant is not a set
     */
    public <T> List<T> elements(String name, Class<T> type) {
        if (!(values.get(name) instanceof Value.SetValue set)) {
            throw new BadInputException("the constant " + name + " must be a set, because the Java code uses it");
        }
        Codec<T> codec = Codec.of(type);
        return set.elements().stream().map(codec::decode).toList();
    }

    /**
     * The nodes with a role, such as {@code Acceptor}. If the model does not have that constant, every node has the
     * role.
     */
    public Set<NodeId> role(String name) {
        Set<NodeId> role = nodes(has(name) ? name : "Node");
        if (has("Node") && !nodes().containsAll(role)) {
            throw new BadInputException(name + ": expected some of the nodes " + nodes() + ", found " + role);
        }
        return role;
    }

    /**
     * A single node.
     *
     * @throws BadInputException if the model does not define the constant
     */
    public NodeId node(String name) {
        if (!values.containsKey(name)) {
            throw new BadInputException("the constant " + name + " must be a node, because the Java code uses it");
        }
        return Codec.of(NodeId.class).decode(values.get(name));
    }

    /** Whether the model defines a constant. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * The value of a constant that is an integer.
     *
     * @param otherwise the value if the model does not define the constant
     * @throws BadInputException if it is not an integer
     */
    public int number(String name, int otherwise) {
        if (!has(name)) {
            return otherwise;
        } else if (values.get(name) instanceof Value.Int number) {
            return Math.toIntExact(number.value());
        }
        throw new BadInputException("the constant " + name + " must be a number, because the Java code uses it");
    }

    /** The {@link dev.quorate.core.HeadStart} of a simulation; 0 for none. No spec has this constant. */
    public long headStart() {
        return values.get(HEAD_START) instanceof Value.Int number ? number.value() : 0;
    }

    /** Whether the model defines a constant as TRUE. */
    public boolean isTrue(String name) {
        return Value.of(true).equals(values.get(name));
    }
}
