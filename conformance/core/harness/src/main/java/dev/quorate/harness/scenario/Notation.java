package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Jdk;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Atom;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The short notation of values in scenarios. A log with an entry of term 1 and one of term 2 is {@code [1:a 2:b]}, a set
 * is {@code {n1 n2}}, and a map is {@code {n2:3 n3:1}}.
 */
final class Notation {
    private static final int LONGEST_TUPLE = 2;

    private Notation() {}

    /**
     * A part of a state or message that has a name.
     *
     * @param name the path to it, such as {@code acceptor.ballot}
     */
    record Field(String name, Object value) {
        /** Whether the value is written like this. */
        boolean is(String text) {
            if (value instanceof Enum<?> constant) {
                return isNamed(constant, text);
            } else if (value instanceof Set || value instanceof Map) {
                return new HashSet<>(elements(text(value))).equals(new HashSet<>(elements(text)));
            }
            return text(value).equals(text);
        }

        @Override
        public String toString() {
            return name + " " + text(value);
        }
    }

    /** The fields of a record. A field that is a large record itself gives several. */
    static List<Field> fields(Object record) {
        List<Field> fields = new ArrayList<>();
        addFields("", record, fields);
        return fields;
    }

    private static void addFields(String path, Object record, List<Field> fields) {
        for (Jdk.Component component : Jdk.components(record.getClass())) {
            Object value = get(component, record);
            String name = path + component.name();
            if (isLarge(value)) {
                addFields(name + ".", value, fields);
            } else {
                fields.add(new Field(name, value));
            }
        }
    }

    private static boolean isLarge(Object value) {
        if (!value.getClass().isRecord() || value instanceof Atom) {
            return false;
        }
        List<Object> parts = parts(value);
        return parts.size() > LONGEST_TUPLE
                || parts.stream().anyMatch(part -> part instanceof Collection || part instanceof Map || isLarge(part));
    }

    /** Writes a value. */
    static String text(Object value) {
        if (value instanceof Atom atom) {
            return atom.name();
        } else if (value instanceof Enum<?> constant) {
            return name(constant);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(Notation::text).orElse("none");
        } else if (value instanceof List<?> list) {
            return list.stream().map(Notation::text).collect(Collectors.joining(" ", "[", "]"));
        } else if (value instanceof Collection<?> set) {
            return sorted(set.stream()).map(Notation::text).collect(Collectors.joining(" ", "{", "}"));
        } else if (value instanceof Map<?, ?> map) {
            return sorted(map.keySet().stream())
                    .map(key -> text(key) + ":" + text(map.get(key)))
                    .collect(Collectors.joining(" ", "{", "}"));
        } else if (value.getClass().isRecord()) {
            String parts = parts(value).stream().map(Notation::text).collect(Collectors.joining(":"));
            boolean isOneOfSeveral =
                    Arrays.stream(value.getClass().getInterfaces()).anyMatch(Class::isSealed);
            return isOneOfSeveral ? value.getClass().getSimpleName() + "(" + parts + ")" : parts;
        }
        return value.toString();
    }

    private static Stream<?> sorted(Stream<?> values) {
        return values.sorted(Comparator.comparing((Object value) -> value instanceof Integer number ? number : 0)
                .thenComparing(Notation::text));
    }

    /** An enum constant as the specs write it: {@code READ_ONLY} is {@code ReadOnly}. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // The codec is of the constant's own type.
    private static String name(Enum<?> constant) {
        Codec codec = Codec.of(constant.getDeclaringClass());
        return ((Value.Str) codec.encode(constant)).value();
    }

    /** Whether a person means this constant, as in {@code read-only}. */
    static boolean isNamed(Enum<?> constant, String text) {
        return name(constant).equalsIgnoreCase(text.replace("-", ""));
    }

    private static List<Object> parts(Object record) {
        return Jdk.components(record.getClass()).stream()
                .map(component -> get(component, record))
                .toList();
    }

    private static Object get(Jdk.Component component, Object record) {
        try {
            return component.accessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + component.name(), e);
        }
    }

    /**
     * Reads a value of a simple type: a number, a name, an enum constant, or a record of these.
     *
     * @throws BadInputException if the text is not such a value
     */
    static Object read(String text, Class<?> type) {
        if (type == int.class || type == long.class) {
            if (!text.matches("[0-9]{1,9}")) {
                throw new BadInputException("expected a number, found \"" + text + '"');
            }
            return type == int.class ? (Object) Integer.valueOf(text) : (Object) Long.valueOf(text);
        } else if (type.isEnum()) {
            Object[] constants = type.getEnumConstants();
            return Arrays.stream(constants)
                    .filter(constant -> isNamed((Enum<?>) constant, text))
                    .findFirst()
                    .orElseThrow(() -> new BadInputException("expected one of "
                            + Arrays.stream(constants)
                                    .map(constant -> name((Enum<?>) constant))
                                    .collect(Collectors.joining(", "))
                            + ", found \"" + text + '"'));
        } else if (type == String.class) {
            return text;
        } else if (!type.isRecord()) {
            throw new BadInputException("a scenario cannot contain a " + type.getSimpleName());
        } else if (Atom.class.isAssignableFrom(type) && text.equals(Codec.ABSENT)) {
            throw new BadInputException("the name " + text + " is reserved; choose another one");
        }
        List<Jdk.Component> components = Jdk.components(type);
        String[] parts = Atom.class.isAssignableFrom(type) ? new String[] {text} : text.split(":", -1);
        if (parts.length != components.size()) {
            throw new BadInputException("expected "
                    + components.stream().map(Jdk.Component::name).collect(Collectors.joining(":")) + ", found \""
                    + text + '"');
        }
        Object[] arguments = new Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            arguments[i] = read(parts[i], (Class<?>) components.get(i).type());
        }
        return create(Jdk.constructor(type), arguments);
    }

    /**
     * Creates a record.
     *
     * @throws BadInputException if it refuses its arguments
     */
    static <T> T create(Constructor<T> constructor, Object... arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new BadInputException(e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " fails", e);
        }
    }

    /** The elements of a set or map in this notation. */
    static List<String> elements(String text) {
        return text.matches("\\{.*}") ? words(text.substring(1, text.length() - 1)) : List.of(text);
    }

    /**
     * The words of a line, without the commas between them. Brackets keep words together.
     *
     * @throws BadInputException if a bracket has no partner
     */
    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        int depth = 0;
        for (char c : (line.strip() + " ").toCharArray()) {
            depth += "[{(".indexOf(c) >= 0 ? 1 : "]})".indexOf(c) >= 0 ? -1 : 0;
            if (c != ',' && !Character.isWhitespace(c)) {
                word.append(c);
            } else if (depth > 0) {
                word.append(' ');
            } else if (!word.isEmpty()) {
                words.add(word.toString().replaceAll(" +", " ").replaceAll("([\\[{(]) | (?=[]})])", "$1"));
                word.setLength(0);
            }
        }
        if (depth != 0 || !word.toString().isBlank()) {
            throw new BadInputException("a bracket has no partner");
        }
        return words;
    }
}
