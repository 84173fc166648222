package dev.quorate.toolkit.driver;

import dev.quorate.checker.model.BadInputException;
import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.Buffer;
import java.security.MessageDigest;
import java.text.Format;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds the mutable objects whose inside Lincheck does not watch. Of the JDK, it only looks into {@code java.util}. It also
 * leaves out fastutil, which it uses itself.
 */
final class Unwatched {
    private static final List<Class<?>> TYPES = List.of(
            StringBuilder.class,
            StringBuffer.class,
            StringWriter.class,
            Buffer.class,
            ByteArrayOutputStream.class,
            Format.class,
            MessageDigest.class);

    private Unwatched() {}

    /**
     * The simple names of the classes of those that an object leads to.
     *
     * @throws BadInputException if the class of a field cannot be loaded
     */
    static Set<String> in(Object root) {
        Set<String> found = new TreeSet<>();
        for (Object object : reachable(root)) {
            if (TYPES.stream().anyMatch(type -> type.isInstance(object))) {
                found.add(nameInJdk(object.getClass()));
            } else if (object.getClass().getName().startsWith("it.unimi.dsi.fastutil.")) {
                found.add("fastutil's collections");
            }
        }
        return found;
    }

    private static List<Object> reachable(Object root) {
        List<Object> found = new ArrayList<>();
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Object> left = new ArrayDeque<>(List.of(root));
        while (!left.isEmpty()) {
            Object object = left.poll();
            found.add(object);
            try {
                parts(object).stream()
                        .filter(part -> part != null && seen.add(part))
                        .forEach(left::add);
            } catch (ConcurrentModificationException e) {
                // A view that is out of date, which the code will not read again.
            }
        }
        return found;
    }

    private static String nameInJdk(Class<?> type) {
        return isOfJdk(type) ? type.getSimpleName() : nameInJdk(type.getSuperclass());
    }

    /** What an object refers to, as far as we may look. This can include null. */
    static Collection<?> parts(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.asList(array);
        } else if (object instanceof AtomicReference<?> reference) {
            return Collections.singleton(reference.get());
        } else if (object instanceof SoftReference<?> || object instanceof WeakReference<?>) {
            return Collections.singleton(((Reference<?>) object).get());
        } else if (Proxy.isProxyClass(object.getClass())) {
            return List.of(Proxy.getInvocationHandler(object));
        } else if (object instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (isOfJdk(object.getClass())) {
            return object instanceof Map<?, ?> map
                    ? map.values()
                    : object instanceof Collection<?> elements ? elements : List.of();
        }
        List<Object> values = new ArrayList<>();
        for (Class<?> type = object.getClass(); !isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : fields(type)) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    try {
                        values.add(field.get(object));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException(e);
                    }
                }
            }
        }
        return Collections.unmodifiableList(values);
    }

    private static Field[] fields(Class<?> type) {
        try {
            return type.getDeclaredFields();
        } catch (NoClassDefFoundError e) {
            // Lincheck would fail in the same place.
            throw new BadInputException(
                    "underThreads() needs the classes of all fields of %s on the class path, but misses %s"
                            .formatted(type.getName(), e.getMessage()),
                    e);
        }
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null;
    }
}
