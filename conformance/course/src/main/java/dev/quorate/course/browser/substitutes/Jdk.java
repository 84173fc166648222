package dev.quorate.course.browser.substitutes;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** A record's instance fields are its components, in order. All members of a sealed interface are nested in it. */
public final class Jdk {
    private Jdk() {}

    public record Component(String name, Type type, Method accessor) {}

    public static boolean isRecord(Class<?> type) {
        return type.getSuperclass() == Record.class;
    }

    public static List<Component> components(Class<?> record) {
        List<Component> components = new ArrayList<>();
        for (Field field : fields(record)) {
            try {
                components.add(new Component(
                        field.getName(), field.getGenericType(), record.getDeclaredMethod(field.getName())));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(record + " has no method " + field.getName(), e);
            }
        }
        return components;
    }

    public static <T> Constructor<T> constructor(Class<T> record) {
        List<Class<?>> parameters = new ArrayList<>();
        fields(record).forEach(field -> parameters.add(field.getType()));
        try {
            return record.getDeclaredConstructor(parameters.toArray(new Class<?>[0]));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(record + " has no canonical constructor", e);
        }
    }

    private static List<Field> fields(Class<?> record) {
        List<Field> fields = new ArrayList<>();
        for (Field field : record.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                fields.add(field);
            }
        }
        return fields;
    }

    public static boolean isSealed(Class<?> type) {
        // TeaVM fails when it is asked for the members of an interface without any, such as Comparable, or the
        // generated one with the withX methods.
        return type.isInterface()
                && !type.getName().startsWith("java.")
                && !type.getName().endsWith("Builder$With")
                && !permitted(type).isEmpty();
    }

    public static List<Class<?>> permitted(Class<?> sealed) {
        List<Class<?>> permitted = new ArrayList<>();
        for (Class<?> member : sealed.getDeclaredClasses()) {
            if (sealed.isAssignableFrom(member)) {
                permitted.add(member);
            }
        }
        return permitted;
    }

    public static <K, V> SortedMap<K, V> unmodifiable(SortedMap<K, V> map) {
        return map;
    }
}
