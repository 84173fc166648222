package dev.quorate.server.wire;

import dev.quorate.core.NodeId;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives from the components of records how the records are written as bytes. A record is written as its components, in
 * order. A value of a sealed interface follows the number of its {@link #kinds kind}, unless there is only one kind. An
 * enum constant is written as its number.
 *
 * <p>A component may be a number, a string, an enum constant, a record, a value of a sealed interface, or an optional or a
 * collection of these. An {@code int} must not be negative, because it is a count. For a {@code long}, see {@link
 * #counters}.
 */
public final class RecordFormats {
    private static final ByteFormat<String> BYTES = new ByteFormat<>(Encoder::bytes, Decoder::bytes);
    private static final ByteFormat<String> TEXT = new ByteFormat<>(Encoder::text, Decoder::text);

    private final Map<Class<?>, List<Class<?>>> kinds = new HashMap<>();
    private final Map<Class<?>, ByteFormat<?>> formats = new HashMap<>();

    public RecordFormats() {
        formats.put(String.class, BYTES);
        formats.put(Long.class, new ByteFormat<>(Encoder::number, Decoder::number));
        with(NodeId.class, new ByteFormat<>((out, node) -> out.text(node.name()), in -> new NodeId(in.text())));
    }

    /**
     * Numbers the kinds of a sealed interface, from 0. Java does not promise an order of them.
     *
     * @throws IllegalArgumentException if these are not all of them
     */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public final <T> RecordFormats kinds(Class<T> type, Class<? extends T>... all) {
        if (!Set.of(all).equals(kinds(type).collect(Collectors.toSet()))) {
            throw new IllegalArgumentException("expected all kinds of " + type);
        }
        kinds.put(type, List.of(all));
        return this;
    }

    /** The format of a sealed interface with these {@link #kinds}. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    public final <T> ByteFormat<T> ofKinds(Class<T> type, Class<? extends T>... all) {
        return kinds(type, all).of(type);
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(RecordFormats::kinds)
                : Stream.of(type);
    }

    /** Sets the format of a type, in place of the one that is described above. */
    public <T> RecordFormats with(Class<T> type, ByteFormat<T> format) {
        formats.put(type, format);
        return this;
    }

    /** Refuses every negative {@code long}, because each is a term, an index or a round. */
    public RecordFormats counters() {
        return with(long.class, new ByteFormat<Long>(Encoder::number, Decoder::counter));
    }

    /** The format of a record, a sealed interface or an enum. */
    @SuppressWarnings("unchecked")
    public <T> ByteFormat<T> of(Class<T> type) {
        ByteFormat<?> format = formats.get(type);
        if (format == null) {
            // The type may contain itself.
            formats.put(type, new ByteFormat<T>((out, value) -> of(type).write(out, value), in -> of(type).read(in)));
            format = type.isRecord() ? record(type) : type.isEnum() ? constants(type) : sealed(type);
            formats.put(type, format);
        }
        return (ByteFormat<T>) format;
    }

    private <T> ByteFormat<T> record(Class<T> type) {
        return RecordFormat.of(
                type,
                Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getAnnotatedType)
                        .<@Nullable ByteFormat<?>>map(this::component)
                        .toList());
    }

    private static <T> ByteFormat<T> constants(Class<T> type) {
        List<T> all = List.of(type.getEnumConstants());
        return new ByteFormat<>((out, value) -> out.number(all.indexOf(value)), in -> in.oneOf(all));
    }

    @SuppressWarnings("unchecked")
    private <T> ByteFormat<T> sealed(Class<T> type) {
        if (type.isSealed() && type.getPermittedSubclasses().length == 1) {
            return (ByteFormat<T>) of(type.getPermittedSubclasses()[0]);
        } else if (!kinds.containsKey(type)) {
            throw new IllegalArgumentException("cannot write " + type);
        }
        List<Class<?>> all = kinds.get(type);
        List<ByteFormat<T>> each =
                all.stream().map(kind -> (ByteFormat<T>) of(kind)).toList();
        String expected = "a kind of " + type.getSimpleName();
        return new ByteFormat<>(
                (out, value) -> {
                    int kind = all.indexOf(value.getClass());
                    each.get(kind).write(out.number(kind), value);
                },
                in -> {
                    int kind = in.natural();
                    in.check(kind < each.size(), expected);
                    return in.nested(each.get(kind).reader());
                });
    }

    /** The format of a component; null for a primitive one with the usual format. */
    private @Nullable ByteFormat<?> component(AnnotatedType type) {
        return type.getType() instanceof Class<?> plain && plain.isPrimitive() ? formats.get(plain) : object(type);
    }

    /** The format of a component that is not primitive, or of the elements of one. */
    private ByteFormat<?> object(AnnotatedType type) {
        if (type instanceof AnnotatedParameterizedType generic) {
            return collection(generic);
        } else if (type.getType() == String.class) {
            return type.isAnnotationPresent(Utf8.class) ? TEXT : of(String.class);
        }
        return of((Class<?>) type.getType());
    }

    @SuppressWarnings("unchecked")
    private ByteFormat<?> collection(AnnotatedParameterizedType type) {
        Class<?> raw = (Class<?>) ((ParameterizedType) type.getType()).getRawType();
        AnnotatedType[] arguments = type.getAnnotatedActualTypeArguments();
        ByteFormat<Object> element = (ByteFormat<Object>) object(arguments[0]);
        if (raw == Optional.class) {
            return new ByteFormat<Optional<Object>>(
                    (out, value) -> out.optional(value, element.writer()), in -> in.optional(element.reader()));
        } else if (raw == List.class) {
            return new ByteFormat<List<Object>>(
                    (out, value) -> out.all(value, element.writer()), in -> in.all(element.reader()));
        } else if (raw == Set.class) {
            return new ByteFormat<Set<Object>>(
                    (out, value) -> out.all(value, element.writer()), in -> new HashSet<>(in.all(element.reader())));
        }
        return map(element, (ByteFormat<Object>) object(arguments[1]));
    }

    private static ByteFormat<Map<Object, Object>> map(ByteFormat<Object> keys, ByteFormat<Object> values) {
        return new ByteFormat<>(
                (out, map) -> {
                    out.number(map.size());
                    map.forEach((key, value) -> {
                        keys.write(out, key);
                        values.write(out, value);
                    });
                },
                in -> {
                    Map<Object, Object> map = new HashMap<>();
                    in.all(d -> map.put(keys.read(d), values.read(d)));
                    return map;
                });
    }
}
