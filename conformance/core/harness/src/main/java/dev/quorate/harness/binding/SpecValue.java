package dev.quorate.harness.binding;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A value of a spec, with short ways to its parts. */
public record SpecValue(Value value) {
    /** A field of this record. Throws an {@link IllegalArgumentException} if there is none. */
    public SpecValue get(String field) {
        return Optional.ofNullable(value.asMappings().get(Value.of(field)))
                .map(SpecValue::new)
                .orElseThrow(() -> new IllegalArgumentException("no field " + field + " in " + value));
    }

    /** The record with those of these fields that this one has. */
    public Value only(String... names) {
        Map<String, Value> fields = new HashMap<>(Words.fields(value));
        fields.keySet().retainAll(List.of(names));
        return Value.record(fields);
    }

    /** This record with the fields of another one, too. */
    public Value with(Value other) {
        Map<String, Value> fields = new HashMap<>(Words.fields(value));
        fields.putAll(Words.fields(other));
        return Value.record(fields);
    }

    /** A field that is an integer. */
    public long number(String field) {
        return get(field).number();
    }

    /** This value, which must be an integer. */
    public long number() {
        return ((Value.Int) value).value();
    }

    /** A field that is a string. */
    public String text(String field) {
        return get(field).text();
    }

    /** This value, which must be a string. */
    public String text() {
        return ((Value.Str) value).value();
    }

    /** The name of a Java constant for a text of the spec, such as {@code NODE_EXISTS} for {@code NodeExists}. */
    public static String constant(String name) {
        return name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
    }

    /** A field that is a Boolean. */
    public boolean isTrue(String field) {
        return ((Value.Bool) get(field).value).value();
    }

    /** The elements of a sequence or a set. */
    public List<SpecValue> elements() {
        Stream<Value> elements =
                value instanceof Value.SetValue set ? set.elements().stream() : ((Value.Seq) value).elements().stream();
        return elements.map(SpecValue::new).toList();
    }

    /** The elements of a field that is a sequence or a set. */
    public List<SpecValue> elements(String field) {
        return get(field).elements();
    }
}
