package dev.quorate.checker.value;

import dev.quorate.core.Atom;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/**
 * Converts between TLA+ values and Java objects, based on the Java types alone:
 *
 * <table>
 * <caption>Corresponding types</caption>
 * <tr><td>record class</td><td>record with the same fields; if a sealed interface permits the class, the field
 *     {@code type} has its simple name</td></tr>
 * <tr><td>sealed interface</td><td>record whose field {@code type} names one of the permitted record classes, which may
 *     also be permitted through another sealed interface</td></tr>
 * <tr><td>{@link Atom}</td><td>model value with the same name, except {@link #ABSENT}</td></tr>
 * <tr><td>enum</td><td>string; {@code READ_ONLY} is "ReadOnly"</td></tr>
 * <tr><td>{@code Set}, {@code List}, {@code Map}</td><td>set, sequence, function</td></tr>
 * <tr><td>{@code Optional}</td><td>the value, or the model value {@link #ABSENT}</td></tr>
 * <tr><td>{@code int}, {@code long}, {@code boolean}, {@code String}</td><td>integer, TRUE or FALSE, string</td></tr>
 * </table>
 *
 * <p>In formats without model values, such as logs, atoms are strings; see {@link #ofText}.
 *
 * @param <T> the Java type
 */
public final class Codec<T> {
    /** The name of the model value for an absent value. */
    public static final String ABSENT = "None";

    private final Shapes.Shape shape;
    private final Shapes.Place root;

    private Codec(Shapes.Shape shape, Shapes.Place root) {
        this.shape = shape;
        this.root = root;
    }

    /**
     * The codec for a type.
     *
     * @throws IllegalArgumentException if the type, or a part of it, is not supported
     */
    public static <T> Codec<T> of(Class<T> type) {
        return new Codec<>(new Shapes(false).of(type, type.getSimpleName()), Shapes.Place.of(type.getSimpleName()));
    }

    /**
     * The codec for a type whose atoms are strings in TLA+ instead of model values. An absent value is still a model
     * value.
     */
    public static <T> Codec<T> ofText(Class<T> type) {
        return new Codec<>(new Shapes(true).of(type, type.getSimpleName()), Shapes.Place.of(type.getSimpleName()));
    }

    /**
     * Like {@link #ofText(Class)}, for any type, such as that of a parameter.
     *
     * @param name the name for messages
     */
    public static Codec<Object> ofText(Type type, String name) {
        return new Codec<>(new Shapes(true).of(type, name), Shapes.Place.of(name));
    }

    /**
     * One component of a record class.
     *
     * @param codec the codec of its type
     */
    public record Component(String name, Codec<Object> codec, Method accessor) {
        /** The value of this component in a record. */
        public Object of(Object object) {
            try {
                return accessor.invoke(object);
            } catch (IllegalAccessException | InvocationTargetException e) {
                throw new IllegalStateException("cannot call " + accessor, e);
            }
        }
    }

    /** The components of a record class, in order; empty if the type is not a record class. */
    public List<Component> components() {
        return shape instanceof Shapes.RecordShape record
                ? record.fields.stream()
                        .map(field -> new Component(
                                field.name(),
                                new Codec<>(Shapes.resolved(field.shape()), root.with(".", field.name(), "")),
                                field.accessor()))
                        .toList()
                : List.of();
    }

    /** The codec for the elements of a {@code List}; empty if the type is not a list. */
    public Optional<Codec<Object>> elements() {
        return shape instanceof Shapes.ListShape list
                ? Optional.of(new Codec<>(Shapes.resolved(list.element()), root.with("[]", "", "")))
                : Optional.empty();
    }

    /**
     * Converts a value to a Java object.
     *
     * @throws MismatchException if the value does not fit the type
     */
    @SuppressWarnings("unchecked") // The shape is of T, by construction.
    public T decode(Value value) {
        return (T) shape.decode(value, root);
    }

    /**
     * Converts a Java object to a value.
     *
     * @throws IllegalArgumentException if the object, or a part of it, is null or an atom with the name {@link #ABSENT}
     */
    public Value encode(T object) {
        return Shapes.encode(shape, object, root);
    }
}
