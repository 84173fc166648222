package dev.quorate.course.browser.substitutes;

import org.teavm.jso.JSBody;

/** The browser quotes strings. */
public final class JsonStringEncoder {
    private static final JsonStringEncoder INSTANCE = new JsonStringEncoder();

    private JsonStringEncoder() {}

    public static JsonStringEncoder getInstance() {
        return INSTANCE;
    }

    public void quoteAsString(CharSequence text, StringBuilder out) {
        String quoted = quote(text.toString());
        out.append(quoted, 1, quoted.length() - 1);
    }

    @JSBody(params = "text", script = "return JSON.stringify(text);")
    private static native String quote(String text);
}
