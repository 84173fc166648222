package dev.quorate.checker.verdict;

import dev.quorate.checker.model.Folders;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The one way for a user's text into HTML, a URL, a shell command and the terminal. There it stays text. */
public final class Escaped {
    /** Control characters other than tabs and line feeds, those that reorder a line, and those that XML forbids. */
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{Cc}\\p{Cs}\\u202A-\\u202E\\u2066-\\u2069\\uFFFE\\uFFFF&&[^\\t\\n]]");

    private Escaped() {}

    /** For the content of an element, or an attribute in double quotes. */
    public static String html(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    /** The address of a file, from its relative path. */
    public static String url(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }

    /** One word of a shell command, on one line. */
    public static String shell(String word) {
        if (word.matches("[\\w./:=,+@-]+")) {
            return word;
        } else if (line(word).equals(word)) {
            return "'" + word.replace("'", "'\\''") + "'";
        }
        return "$'" + line(word.replace("\\", "\\\\").replace("'", "\\'")) + "'";
    }

    /** A file in a shell command, as a user would write it. It cannot be taken for an option. */
    public static String shell(Path file) {
        return shell(Folders.relative(file).toString().replaceFirst("^[-@]", "./$0"));
    }

    /** For the terminal, and for XML: each invisible character is written as its code. */
    public static String visible(String text) {
        return INVISIBLE
                .matcher(text)
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    /** The same for a text that must stay on one line. */
    public static String line(String text) {
        return visible(text).replace("\n", "\\n");
    }
}
