package dev.quorate.server.wire;

import static java.lang.invoke.MethodType.methodType;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.quorate.server.wire.Decoder.MalformedException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record as its components, in order. Reflection is needed only once: the accessors and the constructor become
 * two method handles, which are about as fast as code written by hand.
 */
final class RecordFormat {
    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    /** Writes and reads values of one type: {@code (Encoder, T)void} and {@code (Decoder)T}. */
    private record Handles(MethodHandle write, MethodHandle read) {}

    /** Numbers and booleans are written and read without an object for each of them. */
    private static final Map<Class<?>, Handles> PRIMITIVES = Map.of(
            boolean.class, primitive(boolean.class, "bool", boolean.class, "bool"),
            int.class, primitive(int.class, "number", long.class, "natural"),
            long.class, primitive(long.class, "number", long.class, "number"));

    private final MethodHandle write;
    private final MethodHandle read;

    /** @param formats the formats of the components; null for primitive ones with the usual format */
    static <T> ByteFormat<T> of(Class<T> type, List<@Nullable ByteFormat<?>> formats) {
        RecordFormat format = new RecordFormat(type, formats);
        return new ByteFormat<>(format::write, in -> type.cast(format.read(in)));
    }

    private RecordFormat(Class<?> type, List<@Nullable ByteFormat<?>> formats) {
        try {
            RecordComponent[] components = type.getRecordComponents();
            MethodHandle writer = MethodHandles.empty(methodType(void.class, Encoder.class, type));
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            MethodHandle reader = LOOKUP.unreflectConstructor(constructor);
            // A step that is added to a handle runs before the others, so the first component is added last.
            for (int i = components.length - 1; i >= 0; i--) {
                Class<?> component = components[i].getType();
                ByteFormat<?> format = formats.get(i);
                Handles handles =
                        format == null ? requireNonNull(PRIMITIVES.get(component)) : object(component, format);
                components[i].getAccessor().setAccessible(true);
                MethodHandle accessor = LOOKUP.unreflect(components[i].getAccessor());
                writer = MethodHandles.foldArguments(
                        writer, MethodHandles.filterArguments(handles.write(), 1, accessor));
                reader = MethodHandles.collectArguments(reader, i, handles.read());
            }
            write = writer.asType(methodType(void.class, Encoder.class, Object.class));
            read = MethodHandles.permuteArguments(reader, methodType(type, Decoder.class), new int[components.length])
                    .asType(methodType(Object.class, Decoder.class));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot use " + type, e);
        }
    }

    private static Handles primitive(Class<?> type, String write, Class<?> written, String read) {
        return new Handles(
                method(Encoder.class, write, methodType(Encoder.class, written))
                        .asType(methodType(void.class, Encoder.class, type)),
                method(Decoder.class, read, methodType(type)));
    }

    private static Handles object(Class<?> type, ByteFormat<?> format) {
        return new Handles(
                method(BiConsumer.class, "accept", methodType(void.class, Object.class, Object.class))
                        .bindTo(format.writer())
                        .asType(methodType(void.class, Encoder.class, type)),
                method(Function.class, "apply", methodType(Object.class, Object.class))
                        .bindTo(format.reader())
                        .asType(methodType(type, Decoder.class)));
    }

    private static MethodHandle method(Class<?> owner, String name, MethodType type) {
        try {
            return LOOKUP.findVirtual(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(owner + " has no method " + name, e);
        }
    }

    private void write(Encoder out, Object value) {
        try {
            write.invokeExact(out, value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("accessors throw no checked exceptions", e);
        }
    }

    private Object read(Decoder in) {
        try {
            return (Object) read.invokeExact(in);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(requireNonNullElse(e.getMessage(), e.toString()));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("records throw no checked exceptions", e);
        }
    }
}
