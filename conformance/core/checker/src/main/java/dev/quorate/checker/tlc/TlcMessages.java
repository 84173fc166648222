package dev.quorate.checker.tlc;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes TLC's messages readable: all their lines, with places such as {@code Clock.tla:6:41}, and nothing about Java. */
public final class TlcMessages {
    /** Replaces TLC's many ways to report a stack overflow. */
    public static final String OVERFLOW =
            "Stack overflow (StackOverflowError): a recursion does not end, or is too deep.";

    /** TLC's words for an initial state in which a variable has no value. */
    public static final String INCOMPLETE = "current state is not a legal state";

    /** The beginning of a warning among the lines that a spec prints. */
    public static final String WARNING = "Warning: ";

    /** A place in a message or in a call stack: line, column and module. */
    public static final Pattern PLACE = Pattern.compile(
            "[Ll]ine (\\d+), col(?:umn)? (\\d+) to line \\d+, col(?:umn)? \\d+ (?:of module|in) (\\w+)");

    /** The codes for an assumption, an invariant, a property, a deadlock and a postcondition that are violated. */
    private static final Set<Integer> VIOLATIONS = Set.of(2104, 2107, 2108, 2110, 2112, 2114, 2116, 2404);

    private static final Pattern NOISE = Pattern.compile("^\tat |^\t\\.\\.\\. \\d+ more|^TLC threw an unexpected"
            + "|^This was probably caused|^See the User Output");

    /** The exceptions that TLC wraps its messages in. The name of any other is a part of the message. */
    private static final Pattern WRAPPER = Pattern.compile("(?m)(The exception was a )?"
            + "(java\\.lang\\.RuntimeException|util\\.Assert\\$TLCRuntimeException|tlc2\\.tool\\.\\w+Exception)\\s*(: |$)"
            + "|@!@!@(START|END)MSG \\S+ @!@!@");

    /** A variable of the environment, as a field of a record. */
    private static final Pattern FIELD = Pattern.compile(System.getenv().keySet().stream()
            .map(name -> "|" + Pattern.quote(name))
            .collect(Collectors.joining("", "(?<!\\w)(PATH", ")(\"? (?:\\|->|:>))\\s+\"(?:[^\"\\\\]|\\\\.)*+\"")));

    private TlcMessages() {}

    /** Whether a message with this code of {@code tlc2.output.EC} says that a formula is false. */
    public static boolean isViolation(int code) {
        return VIOLATIONS.contains(code);
    }

    /** The whole message of an exception from TLC's evaluator. It may have several lines. */
    public static String of(Throwable error) {
        if (error instanceof StackOverflowError) {
            return OVERFLOW;
        } else if (error.getMessage() == null) {
            return error.getCause() == null ? inner(error) : of(error.getCause());
        }
        return whole(error.getMessage());
    }

    /** TLC's FingerprintException has its cause at the end of a chain of its own. Each copy of TLC has such a class. */
    private static String inner(Throwable error) {
        try {
            return of((Throwable) error.getClass().getMethod("getRootCause").invoke(error));
        } catch (ReflectiveOperationException e) {
            return error.toString();
        }
    }

    /** The same for a message that TLC has printed. */
    public static String whole(String message) {
        if (message.contains("StackOverflowError")) {
            return OVERFLOW;
        }
        return PLACE.matcher(WRAPPER.matcher(withoutEnvironment(message)).replaceAll(""))
                .replaceAll("$3.tla:$1:$2")
                .lines()
                .filter(line -> !line.isBlank() && !NOISE.matcher(line).find())
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
    }

    /** If a variable is missing from {@code IOEnv}, TLC prints all others. The secrets of a CI job would end up in its report. */
    public static String withoutEnvironment(String message) {
        return FIELD.matcher(message).replaceAll("$1$2 ...");
    }

    /** Prints a message of ours in TLC's process, as TLC's option {@code -tool} does. */
    public static void print(int code, Object text) {
        System.out.printf("@!@!@STARTMSG %s:0 @!@!@%n%s%n@!@!@ENDMSG %s @!@!@%n", code, text, code);
    }

    /** A warning on one line. */
    public static String warning(String message) {
        return WARNING + whole(message).replaceAll("\\s+", " ");
    }
}
