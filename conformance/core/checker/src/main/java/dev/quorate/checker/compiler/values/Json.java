package dev.quorate.checker.compiler.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Converts between values and JSON. TLC silently turns fractions and large numbers into other numbers. Here they and
 * {@code null} become <i>foreign</i> strings, so that a time stamp does no harm, and calculating with it is an error.
 */
public final class Json {
    private static final String FOREIGN_START = "<JSON ";
    private static final Pattern FOREIGN = Pattern.compile(FOREIGN_START + "(null|[-+.E\\d]+)>");
    private static final int MOST_ZEROS = 30;

    private Json() {}

    static boolean isForeign(String text) {
        return text.startsWith(FOREIGN_START) && FOREIGN.matcher(text).matches();
    }

    public static JsonNode of(Values values, int any) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        int value = Listing.settled(values, any);
        return switch (values.kind(value)) {
            case NUMBER -> nodes.numberNode(Numbers.intOf(values, value));
            case BOOLEAN -> nodes.booleanNode(value == Values.TRUE);
            case STRING, MODEL_VALUE -> {
                String text = values.text(value);
                yield isForeign(text)
                        ? nodes.rawValueNode(new RawValue(text.substring(FOREIGN_START.length(), text.length() - 1)))
                        : nodes.textNode(text);
            }
            case SET -> array(values, Listing.elements(values, value));
            default ->
                Sequences.isSequence(values, value)
                        ? array(values, Sequences.items(values, value))
                        : object(values, value);
        };
    }

    private static JsonNode array(Values values, int[] items) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        for (int item : items) {
            array.add(of(values, item));
        }
        return array;
    }

    private static JsonNode object(Values values, int table) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        for (int key : Listing.elements(values, values.part(table, 0))) {
            object.set(
                    values.kind(key) == Kind.STRING ? values.text(key) : Printer.whole(values, key),
                    of(values, Functions.apply(values, table, key)));
        }
        return object;
    }

    public static int valueOf(Values values, JsonNode json) {
        if (json.canConvertToExactIntegral() && json.canConvertToInt()) {
            return Numbers.of(values, json.intValue());
        } else if (json.isBoolean()) {
            return Values.bool(json.booleanValue());
        } else if (json.isTextual()) {
            return values.string(json.textValue());
        } else if (json.isContainerNode()) {
            int[] items =
                    json.valueStream().mapToInt(item -> valueOf(values, item)).toArray();
            int[] names = json.propertyStream()
                    .mapToInt(field -> values.string(field.getKey()))
                    .toArray();
            return json.isArray() ? Sequences.of(values, items) : Functions.ofPairs(values, names, items);
        } else if (json.isMissingNode()) {
            throw Failure.error("expected a value, but found an empty file");
        }
        return values.string(FOREIGN_START + (json.isNumber() ? digits(json.decimalValue()) : json) + ">");
    }

    /** The same text for equal numbers. */
    private static String digits(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return Math.abs(shortest.scale()) < MOST_ZEROS ? shortest.toPlainString() : shortest.toString();
    }
}
