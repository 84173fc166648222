package dev.quorate.harness.transition;

import dev.quorate.checker.value.Value;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows any immutable Java object as a TLA+ value, so that a failure can name the field that differs. */
final class JavaValues {

    private JavaValues() {}

    static Value of(Object object) {
        if (object instanceof Map<?, ?> map) {
            Map<Value, Value> mappings = new HashMap<>();
            map.forEach((key, value) -> mappings.put(Value.model(String.valueOf(key)), of(value)));
            return Value.function(mappings);
        } else if (object instanceof Collection<?> collection) {
            List<Value> elements = collection.stream().map(JavaValues::of).toList();
            return object instanceof Set ? Value.set(elements) : Value.sequence(elements);
        } else if (object instanceof Optional<?> optional && optional.isPresent()) {
            return of(optional.get());
        } else if (object == null
                || object instanceof Enum
                || object.getClass().getModule().isNamed()) {
            return Value.model(String.valueOf(object));
        }
        Map<String, Value> fields = new HashMap<>();
        for (Field field : object.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                fields.put(field.getName(), of(read(field, object)));
            }
        }
        fields.putIfAbsent("type", Value.of(object.getClass().getSimpleName()));
        return Value.record(fields);
    }

    private static Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
