package tlc2.value.impl;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Marks objects without keeping them in memory. Thread-safe. A {@code WeakHashMap} would compare values, which evaluates them. */
final class WeakIdentitySet {
    private final Set<Key> keys = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object marked, ReferenceQueue<Object> collected) {
            super(marked, collected);
            hash = System.identityHashCode(marked);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && (key == this || (get() != null && key.refersTo(get())));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** Returns whether the object is new. */
    boolean add(Object marked) {
        for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
            keys.remove(gone);
        }
        return keys.add(new Key(marked, collected));
    }

    boolean contains(Object marked) {
        return keys.contains(new Key(marked, null));
    }
}
