package dev.quorate.checker.value;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Parts of the JDK that TeaVM, a compiler from Java to JavaScript, does not have. When the module {@code course} compiles
 * this package for browsers, it replaces this class.
 */
public final class Jdk {
    // Each Method or Constructor object prepares its own way to call when it is first used, so they are kept.
    private static final ClassValue<List<Component>> COMPONENTS = kept(Jdk::findComponents);
    private static final ClassValue<Constructor<?>> CONSTRUCTORS = kept(Jdk::findConstructor);

    private Jdk() {}

    private static <T> ClassValue<T> kept(Function<Class<?>, T> find) {
        return new ClassValue<>() {
            @Override
            protected T computeValue(Class<?> type) {
                return find.apply(type);
            }
        };
    }

    /** One component of a record class. */
    public record Component(String name, Type type, Method accessor) {}

    public static boolean isRecord(Class<?> type) {
        return type.isRecord();
    }

    /** The components of a record class, in order. */
    public static List<Component> components(Class<?> record) {
        return COMPONENTS.get(record);
    }

    private static List<Component> findComponents(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .map(each -> {
                    each.getAccessor().setAccessible(true);
                    return new Component(each.getName(), each.getGenericType(), each.getAccessor());
                })
                .toList();
    }

    /** The canonical constructor of a record class. */
    @SuppressWarnings("unchecked") // It was found in this class.
    public static <T> Constructor<T> constructor(Class<T> record) {
        return (Constructor<T>) CONSTRUCTORS.get(record);
    }

    private static Constructor<?> findConstructor(Class<?> record) {
        try {
            Constructor<?> constructor = record.getDeclaredConstructor(Arrays.stream(record.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record + " has no canonical constructor", e);
        }
    }

    public static boolean isSealed(Class<?> type) {
        return type.isSealed();
    }

    /** The types that a sealed interface permits. */
    public static List<Class<?>> permitted(Class<?> sealed) {
        return List.of(sealed.getPermittedSubclasses());
    }

    public static <K, V> SortedMap<K, V> unmodifiable(SortedMap<K, V> map) {
        return Collections.unmodifiableSortedMap(map);
    }
}
