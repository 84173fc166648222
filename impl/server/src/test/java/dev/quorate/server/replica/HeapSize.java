package dev.quorate.server.replica;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.openjdk.jol.info.GraphStats;
import org.openjdk.jol.vm.VM;

/** Measures objects with JOL. */
public final class HeapSize {
    /** The offsets of the fields that refer to objects. */
    private static final Map<Class<?>, List<Long>> REFERENCES = new ConcurrentHashMap<>();

    static {
        System.setProperty("jol.magicFieldOffset", "true");
        System.setProperty("jol.skipDynamicAttach", "true");
        System.setProperty("jol.skipHotspotSAAttach", "true");
    }

    private HeapSize() {}

    /** The bytes of everything that these objects reach. What they share counts once. */
    public static long of(Object... roots) {
        return GraphStats.parseInstance(roots).totalSize();
    }

    /** The bytes of all that an object reaches, but for buffers, and without passing through objects of some classes. */
    public static long withoutBuffers(Object root, Set<Class<?>> outside) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Object> open = new ArrayList<>(List.of(root));
        long bytes = 0;
        while (!open.isEmpty()) {
            Object next = open.removeLast();
            if (next == null
                    || next instanceof Class
                    || next instanceof Thread
                    || next instanceof byte[]
                    || next instanceof long[]
                    || outside.contains(next.getClass())
                    || !seen.add(next)) {
                continue;
            }
            bytes += VM.current().sizeOf(next);
            if (next instanceof String text) {
                bytes += text.length();
            } else if (next instanceof Object[] items) {
                Collections.addAll(open, items);
            } else {
                REFERENCES
                        .computeIfAbsent(next.getClass(), HeapSize::references)
                        .forEach(offset -> open.add(VM.current().getObject(next, offset)));
            }
        }
        return bytes;
    }

    private static List<Long> references(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !field.getType().isPrimitive())
                .map(VM.current()::fieldOffset)
                .toList();
    }
}
