package dev.quorate.checker.value;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes values in ITF notation, which {@link ItfValueReader} reads. Equal values give identical text. */
public final class ItfValuePrinter {
    /** The largest integer that every JSON reader keeps exactly. Larger ones are always written as text. */
    private static final long MAX_EXACT = (1L << 53) - 1;

    private final String comma;
    private final String colon;
    private final Set<String> modelValues;
    private final boolean tagsNumbers;

    /**
     * Creates a printer.
     *
     * @param space the text after a comma or colon: one space or nothing
     * @param modelValues the names of all model values. ITF writes them as strings. So a string with such a name is
     *     written as {@code #unserializable}, in the notation of TLA+.
     */
    public ItfValuePrinter(String space, Set<String> modelValues) {
        this(space, modelValues, false);
    }

    /** @param tagsNumbers whether each integer is a {@code #bigint}, as ITF demands. Logs and pages have plain numbers */
    public ItfValuePrinter(String space, Set<String> modelValues, boolean tagsNumbers) {
        this.tagsNumbers = tagsNumbers;
        comma = "," + space;
        colon = ":" + space;
        this.modelValues = modelValues;
    }

    /** Converts a value to text. */
    public String print(Value value) {
        StringBuilder out = new StringBuilder();
        append(out, value);
        return out.toString();
    }

    /** Appends a value. */
    public void append(StringBuilder out, Value value) {
        if (value instanceof Value.Str string) {
            if (modelValues.contains(string.value())) {
                tag(out, "#unserializable");
                appendQuoted(out, string.toString());
                out.append('}');
            } else {
                appendQuoted(out, string.value());
            }
        } else if (value instanceof Value.ModelValue model) {
            appendQuoted(out, model.name());
        } else if (value instanceof Value.Seq sequence) {
            appendArray(out, sequence.elements());
        } else if (value instanceof Value.Rec record
                && record.fields().keySet().stream().noneMatch(name -> name.startsWith("#"))) {
            appendObject(out, record.fields());
        } else if (value instanceof Value.SetValue set) {
            tag(out, "#set");
            out.append('[').append(String.join(comma, sorted(set.elements()))).append("]}");
        } else if (value.isFunction()) {
            tag(out, "#map");
            out.append('[').append(String.join(comma, mappings(value))).append("]}");
        } else if (value instanceof Value.Int integer
                && (tagsNumbers || integer.value() > MAX_EXACT || integer.value() < -MAX_EXACT)) {
            tag(out, "#bigint");
            out.append('"').append(integer.value()).append("\"}");
        } else if (value instanceof Value.Bool bool) {
            out.append(bool.value());
        } else {
            out.append(((Value.Int) value).value());
        }
    }

    /** Appends an array. */
    public void appendArray(StringBuilder out, Collection<Value> elements) {
        out.append('[');
        Iterator<Value> rest = elements.iterator();
        while (rest.hasNext()) {
            append(out, rest.next());
            out.append(rest.hasNext() ? comma : "");
        }
        out.append(']');
    }

    /** Appends an object. Its fields are in the order of the map. */
    public void appendObject(StringBuilder out, Map<String, Value> fields) {
        out.append('{');
        Iterator<Map.Entry<String, Value>> rest = fields.entrySet().iterator();
        while (rest.hasNext()) {
            Map.Entry<String, Value> field = rest.next();
            appendName(out, field.getKey());
            append(out, field.getValue());
            out.append(rest.hasNext() ? comma : "");
        }
        out.append('}');
    }

    /** Appends the name of a field, followed by a colon. */
    public void appendName(StringBuilder out, String name) {
        if (name.startsWith("#")) {
            throw new IllegalArgumentException("\"" + name
                    + "\" cannot name a field, a variable or a constant in ITF, which has its own use for #");
        }
        appendQuoted(out, name);
        out.append(colon);
    }

    /** The elements of a set as text, in the order in which they are printed. */
    public List<String> sorted(Set<Value> elements) {
        return elements.stream().map(this::print).sorted().toList();
    }

    /** The mappings of a function as text, in the order in which they are printed. */
    public List<String> mappings(Value function) {
        return function.asMappings().entrySet().stream()
                .sorted(Comparator.comparing(mapping -> mapping.getKey().toString()))
                .map(mapping -> "[" + print(mapping.getKey()) + comma + print(mapping.getValue()) + "]")
                .toList();
    }

    /** Appends a JSON string. */
    public static void appendQuoted(StringBuilder out, String text) {
        out.append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, out);
        out.append('"');
    }

    private void tag(StringBuilder out, String tag) {
        out.append('{');
        appendQuoted(out, tag);
        out.append(colon);
    }
}
