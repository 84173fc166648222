package dev.quorate.etcd;

import java.util.Comparator;
import java.util.Optional;

/**
 * How to sort the keys of an answer.
 *
 * @param order with {@code NONE}, a limit is applied before the keys are sorted
 */
public record Sorting(Target target, Order order) {
    public static final Sorting NONE = new Sorting(Target.KEY, Order.NONE);

    /** The order is that of etcd's protocol. */
    public enum Target {
        KEY,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE;

        private Comparator<KeyValue> comparator() {
            return switch (this) {
                case KEY -> Comparator.comparing(KeyValue::key);
                case VERSION -> Comparator.comparingLong(KeyValue::version);
                case CREATE_REVISION -> Comparator.comparingLong(KeyValue::createRevision);
                case MOD_REVISION -> Comparator.comparingLong(KeyValue::modRevision);
                case VALUE -> Comparator.comparing(KeyValue::value);
            };
        }
    }

    /** The order is that of etcd's protocol. */
    public enum Order {
        NONE,
        ASCENDING,
        DESCENDING
    }

    /** How to sort keys that are sorted by name, or nothing if they can stay so. */
    public Optional<Comparator<KeyValue>> comparator() {
        if (target == Target.KEY && order != Order.DESCENDING) {
            return Optional.empty();
        }
        Comparator<KeyValue> ascending = target.comparator();
        return Optional.of(order == Order.DESCENDING ? ascending.reversed() : ascending);
    }
}
