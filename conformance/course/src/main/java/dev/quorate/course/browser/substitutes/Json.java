package dev.quorate.course.browser.substitutes;

/** The browser parses JSON. */
public final class Json {
    private Json() {}

    public static JsonNode parse(String text, String name) {
        return JsonNode.parse(text);
    }
}
