package dev.quorate.server.etcd;

import com.google.common.collect.ForwardingMap;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map in the order of insertion, for what a stream holds. A hash table keeps the size of its largest burst, which nothing
 * would count. This one shrinks in {@link #remove(Object)} and {@link #clear}.
 */
final class ShrinkingMap<K, V> extends ForwardingMap<K, V> {
    private static final int FEW = 16;

    private Map<K, V> entries = new LinkedHashMap<>();
    private int peak;

    static <E> Set<E> newSet() {
        return Collections.newSetFromMap(new ShrinkingMap<>());
    }

    @Override
    protected Map<K, V> delegate() {
        return entries;
    }

    @Override
    public @Nullable V put(@Nullable K key, @Nullable V value) {
        peak = Math.max(peak, size() + 1);
        return entries.put(key, value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        V removed = entries.remove(key);
        shrink();
        return removed;
    }

    @Override
    public void clear() {
        entries.clear();
        shrink();
    }

    private void shrink() {
        if (peak > FEW + 2 * size()) {
            entries = new LinkedHashMap<>(entries);
            peak = size();
        }
    }

    /** This view outlives a table, as {@link #newSet} needs. */
    @Override
    public Set<K> keySet() {
        return new StandardKeySet();
    }
}
