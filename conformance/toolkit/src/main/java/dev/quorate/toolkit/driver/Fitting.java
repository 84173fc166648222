package dev.quorate.toolkit.driver;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Atom;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings the values of a published spec into the form that {@link Codec} expects for a Java type. Specs differ in how
 * they write the same thing:
 *
 * <ul>
 *   <li>Model values and strings are both text to Java. A record with one {@code String} is also text.
 *   <li>The constant {@code READ_ONLY} of an enum is {@code "readOnly"}, {@code "read_only"} or {@code READONLY}.
 *   <li>An {@code Optional} is empty if the field is missing, or if the value is a model value such as {@code Nil}.
 *   <li>A tuple {@code <<a, b>>} is also a record with two components.
 *   <li>The type of a message, which selects the record of a sealed interface, may be in any field.
 *   <li>A function on {@code 0..n-1} is also a list.
 * </ul>
 */
final class Fitting {
    private static final Set<String> ABSENT =
            Set.of("none", "nil", "null", "noval", "novalue", "noone", "nobody", "absent", "undefined", "empty");

    private Fitting() {}

    /** Converts a value. What does not fit stays as it is, so that the codec can say what is wrong. */
    static Value fit(Type type, Value value) {
        if (type instanceof ParameterizedType generic) {
            return fit((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), value);
        } else if (!(type instanceof Class<?> c)) {
            return value;
        } else if (c == String.class || (Atom.class.isAssignableFrom(c) && c.isRecord())) {
            return isText(value) ? Value.of(text(value)) : value;
        } else if (c.isEnum()) {
            return isText(value) ? constant(c, text(value)).orElse(value) : value;
        } else if (c.isSealed() || Arrays.stream(c.getInterfaces()).anyMatch(Class::isSealed)) {
            return permitted(c, value);
        } else if (c.isRecord()) {
            return record(c, value);
        }
        return value;
    }

    private static Value fit(Class<?> raw, Type[] arguments, Value value) {
        if (raw == Optional.class) {
            return isAbsent(arguments[0], value) ? Value.model(Codec.ABSENT) : fit(arguments[0], value);
        } else if (raw == Set.class && value instanceof Value.SetValue set) {
            return Value.set(set.elements().stream()
                    .map(element -> fit(arguments[0], element))
                    .toList());
        } else if (raw == List.class && value.isFunction()) {
            return list(arguments[0], value);
        } else if (raw == Map.class && value.isFunction()) {
            Map<Value, Value> mappings = new HashMap<>();
            value.asMappings()
                    .forEach((key, mapped) -> mappings.put(fit(arguments[0], key), fit(arguments[1], mapped)));
            return Value.function(mappings);
        }
        return value;
    }

    /** Whether a value stands for "nothing" where Java expects this type. */
    static boolean isAbsent(Type type, Value value) {
        if (!isText(value)) {
            return false;
        }
        String text = text(value);
        boolean isUsual = ABSENT.contains(folded(text));
        if (type instanceof Class<?> c && c.isEnum()) {
            return isUsual && constant(c, text).isEmpty();
        }
        return isUsual || (value instanceof Value.ModelValue && type != String.class && !isTextRecord(type));
    }

    /** The type in an {@code Optional}; any other type itself. */
    static Type content(Type type) {
        return type instanceof ParameterizedType generic && generic.getRawType() == Optional.class
                ? generic.getActualTypeArguments()[0]
                : type;
    }

    private static Value list(Type element, Value function) {
        Map<Value, Value> mappings = function.asMappings();
        int first = mappings.containsKey(Value.of(0)) ? 0 : 1;
        List<Value> elements = new ArrayList<>();
        for (int i = 0; i < mappings.size(); i++) {
            Value mapped = mappings.get(Value.of(first + i));
            if (mapped == null) {
                return function;
            }
            elements.add(fit(element, mapped));
        }
        return Value.sequence(elements);
    }

    private static Optional<Value> constant(Class<?> type, String name) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> folded(((Enum<?>) constant).name()).equals(folded(name)))
                .findFirst()
                .map(constant -> Codec.ofText(type, type.getSimpleName()).encode(constant));
    }

    private static Value record(Class<?> type, Value value) {
        RecordComponent[] components = type.getRecordComponents();
        Map<String, Value> fields = new TreeMap<>();
        if (value instanceof Value.Rec record) {
            fields.putAll(record.fields());
        } else if (isText(value) && isTextRecord(type)) {
            fields.put(components[0].getName(), value);
        } else if (value instanceof Value.Seq tuple && tuple.elements().size() == components.length) {
            for (int i = 0; i < components.length; i++) {
                fields.put(components[i].getName(), tuple.elements().get(i));
            }
        } else {
            return value;
        }
        return Value.record(fields(components, fields));
    }

    private static Map<String, Value> fields(RecordComponent[] components, Map<String, Value> given) {
        Map<String, Value> fields = new TreeMap<>(given);
        for (RecordComponent component : components) {
            if (given.containsKey(component.getName())) {
                fields.put(component.getName(), fit(component.getGenericType(), given.get(component.getName())));
            } else if (component.getType() == Optional.class) {
                fields.put(component.getName(), Value.model(Codec.ABSENT));
            }
        }
        return fields;
    }

    /** A value of a sealed interface, or of one of its records: finds out which record it is. */
    private static Value permitted(Class<?> sealed, Value value) {
        if (!(value instanceof Value.Rec record)) {
            return value;
        }
        for (Class<?> type : records(sealed).toList()) {
            Set<String> names = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getName)
                    .collect(Collectors.toSet());
            for (Map.Entry<String, Value> field : record.fields().entrySet()) {
                if (!names.contains(field.getKey())
                        && isText(field.getValue())
                        && folded(text(field.getValue())).equals(folded(type.getSimpleName()))) {
                    Map<String, Value> others = new TreeMap<>(record.fields());
                    others.remove(field.getKey());
                    Map<String, Value> fields = fields(type.getRecordComponents(), others);
                    fields.put("type", Value.of(type.getSimpleName()));
                    return Value.record(fields);
                }
            }
        }
        return value;
    }

    private static Stream<Class<?>> records(Class<?> type) {
        // Integer implements a sealed interface, but is neither sealed nor a record.
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(Fitting::records)
                : Stream.<Class<?>>of(type).filter(Class::isRecord);
    }

    private static boolean isTextRecord(Type type) {
        return type instanceof Class<?> c
                && c.isRecord()
                && c.getRecordComponents().length == 1
                && c.getRecordComponents()[0].getType() == String.class;
    }

    static boolean isText(Value value) {
        return value instanceof Value.Str || value instanceof Value.ModelValue;
    }

    static String text(Value value) {
        return value instanceof Value.Str string ? string.value() : ((Value.ModelValue) value).name();
    }

    /** A name without the differences between conventions. */
    static String folded(String name) {
        return name.replaceAll("[_\\- ]", "").toLowerCase(Locale.ROOT);
    }
}
