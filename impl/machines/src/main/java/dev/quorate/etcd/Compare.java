package dev.quorate.etcd;

/**
 * A condition of a transaction. It holds if it holds for each key of the range. If there is no such key, a condition on
 * the value is false, and all other fields are 0.
 */
public sealed interface Compare {
    /** The condition on the present field, compared with the given one. The order is that of etcd's protocol. */
    enum Result {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL;

        boolean holds(int comparison) {
            return switch (this) {
                case EQUAL -> comparison == 0;
                case GREATER -> comparison > 0;
                case LESS -> comparison < 0;
                case NOT_EQUAL -> comparison != 0;
            };
        }
    }

    /** The fields that are numbers. */
    enum Field {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        LEASE;

        long of(KeyValue kv) {
            return switch (this) {
                case VERSION -> kv.version();
                case CREATE_REVISION -> kv.createRevision();
                case MOD_REVISION -> kv.modRevision();
                case LEASE -> kv.lease();
            };
        }
    }

    KeyRange keys();

    Result result();

    /** Whether the condition holds for a key. */
    boolean holds(KeyValue kv);

    /** Whether the condition holds if the range contains no key. */
    boolean holdsWithoutKeys();

    record Value(KeyRange keys, Result result, String value) implements Compare {
        @Override
        public boolean holds(KeyValue kv) {
            return result.holds(kv.value().compareTo(value));
        }

        @Override
        public boolean holdsWithoutKeys() {
            return false;
        }
    }

    record Metadata(KeyRange keys, Result result, Field field, long number) implements Compare {
        @Override
        public boolean holds(KeyValue kv) {
            return result.holds(Long.compare(field.of(kv), number));
        }

        @Override
        public boolean holdsWithoutKeys() {
            return result.holds(Long.compare(0, number));
        }
    }
}
