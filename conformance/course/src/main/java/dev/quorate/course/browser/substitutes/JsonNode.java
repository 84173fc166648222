package dev.quorate.course.browser.substitutes;

import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/** A JSON value that the browser has parsed. */
public final class JsonNode implements Iterable<JsonNode> {
    private final JSObject value;

    private JsonNode(JSObject value) {
        this.value = value;
    }

    public static JsonNode parse(String text) {
        return new JsonNode(parsed(text));
    }

    public boolean isBoolean() {
        return is(value, "boolean");
    }

    public boolean booleanValue() {
        return asText().equals("true");
    }

    public boolean isIntegralNumber() {
        return isInteger(value);
    }

    public boolean canConvertToInt() {
        return Math.abs(Double.parseDouble(asText())) <= Integer.MAX_VALUE;
    }

    public int intValue() {
        return Integer.parseInt(asText());
    }

    public boolean isTextual() {
        return is(value, "string");
    }

    public String asText() {
        return text(value);
    }

    public String textValue() {
        return text(value);
    }

    public boolean isArray() {
        return isArray(value);
    }

    public boolean isObject() {
        return isObject(value) && !isArray();
    }

    public int size() {
        return keys(value).length;
    }

    public JsonNode get(int index) {
        return new JsonNode(at(value, Integer.toString(index)));
    }

    public JsonNode get(String name) {
        return has(name) ? new JsonNode(at(value, name)) : null;
    }

    public boolean has(String name) {
        return has(value, name);
    }

    public Iterator<String> fieldNames() {
        return List.of(keys(value)).iterator();
    }

    public Set<Map.Entry<String, JsonNode>> properties() {
        Set<Map.Entry<String, JsonNode>> properties = new LinkedHashSet<>();
        for (String key : keys(value)) {
            properties.add(new SimpleEntry<>(key, get(key)));
        }
        return properties;
    }

    @Override
    public Iterator<JsonNode> iterator() {
        List<JsonNode> elements = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            elements.add(get(i));
        }
        return elements.iterator();
    }

    @Override
    public String toString() {
        return print(value);
    }

    @JSBody(params = "text", script = "return JSON.parse(text);")
    private static native JSObject parsed(String text);

    @JSBody(params = "value", script = "return JSON.stringify(value);")
    private static native String print(JSObject value);

    @JSBody(
            params = {"value", "type"},
            script = "return typeof value === type;")
    private static native boolean is(JSObject value, String type);

    @JSBody(params = "value", script = "return Number.isInteger(value);")
    private static native boolean isInteger(JSObject value);

    @JSBody(params = "value", script = "return Array.isArray(value);")
    private static native boolean isArray(JSObject value);

    @JSBody(params = "value", script = "return typeof value === 'object' && value !== null;")
    private static native boolean isObject(JSObject value);

    @JSBody(params = "value", script = "return String(value);")
    private static native String text(JSObject value);

    @JSBody(
            params = {"value", "key"},
            script = "return value[key];")
    private static native JSObject at(JSObject value, String key);

    @JSBody(
            params = {"value", "key"},
            script = "return Object.hasOwn(value, key);")
    private static native boolean has(JSObject value, String key);

    @JSBody(params = "value", script = "return Object.keys(value);")
    private static native String[] keys(JSObject value);
}
