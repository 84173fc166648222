package dev.quorate.checker.compiler.values;

import dev.quorate.checker.value.Value;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;

/** Writes values as TLC does. It lists no description, so it makes no values and never fails. */
public final class Printer {
    private static final int BRIEF = 1000;
    private static final Pattern NAME = Pattern.compile("\\w*[a-zA-Z]\\w*");

    private final Values values;
    private final int limit;
    private final StringBuilder text = new StringBuilder();

    private Printer(Values values, int limit) {
        this.values = values;
        this.limit = limit;
    }

    public static String whole(Values values, int value) {
        return new Printer(values, Integer.MAX_VALUE).write(value).text.toString();
    }

    /** For messages: a long value is cut off. */
    public static String briefly(Values values, int value) {
        StringBuilder text = new Printer(values, BRIEF).write(value).text;
        return text.length() > BRIEF ? text.substring(0, BRIEF) + " ..." : text.toString();
    }

    private Printer write(int value) {
        if (text.length() > limit) {
            return this;
        }
        return switch (values.kind(value)) {
            case NUMBER -> word(Numbers.intOf(values, value));
            case BOOLEAN -> word(Value.of(value == Values.TRUE));
            case STRING -> word(Value.of(values.text(value)));
            case MODEL_VALUE -> word(values.text(value));
            case SET -> list("{", ", ", "}", values.size(value), i -> part(value, i));
            case FUNCTION -> function(value);
            case NATURALS -> word("Nat");
            case INTEGERS -> word("Int");
            case STRINGS -> word("STRING");
            case EVERYTHING -> word("ANY");
            case RANGE -> infix("", value, "..", "");
            case SEQUENCES -> word("Seq(").part(value, 0).word(")");
            case SUBSETS -> word("SUBSET ").part(value, 0);
            case FUNCTIONS -> infix("[", value, " -> ", "]");
            case PRODUCT -> product(values.part(value, 0));
            case UNION -> infix("(", value, " \\cup ", ")");
            case INTERSECTION -> infix("(", value, " \\cap ", ")");
            case DIFFERENCE -> infix("(", value, " \\ ", ")");
            case FILTER -> word("{x \\in ").part(value, 0).word(" : ...}");
            case LAMBDA -> word("[x \\in ").part(value, 0).word(" |-> ...]");
            case EXCEPT ->
                infix("[", value, " EXCEPT ![", "] = ").part(value, 2).word("]");
        };
    }

    private Printer function(int table) {
        int domain = values.part(table, 0);
        int size = values.size(domain);
        if (Sequences.isSequence(values, table)) {
            return list("<<", ", ", ">>", size, i -> part(table, i + 1));
        } else if (areNames(domain)) {
            return record(table, " |-> ");
        }
        return list("(", " @@ ", ")", size, i -> part(domain, i).word(" :> ").part(table, i + 1));
    }

    private Printer product(int sets) {
        return Sequences.isSequence(values, sets)
                ? list("(", " \\X ", ")", values.size(sets) - 1, i -> part(sets, i + 1))
                : record(sets, ": ");
    }

    private Printer record(int table, String sign) {
        int domain = values.part(table, 0);
        IntConsumer field =
                i -> word(values.text(values.part(domain, i))).word(sign).part(table, i + 1);
        return list("[", ", ", "]", values.size(domain), field);
    }

    private boolean areNames(int set) {
        for (int element : Listing.elements(values, set)) {
            if (values.kind(element) != Kind.STRING
                    || !NAME.matcher(values.text(element)).matches()) {
                return false;
            }
        }
        return true;
    }

    private Printer infix(String open, int value, String sign, String close) {
        return word(open).part(value, 0).word(sign).part(value, 1).word(close);
    }

    private Printer list(String open, String separator, String close, int size, IntConsumer item) {
        word(open);
        for (int i = 0; i < size && text.length() <= limit; i++) {
            word(i == 0 ? "" : separator);
            item.accept(i);
        }
        return word(close);
    }

    private Printer part(int value, int index) {
        return write(values.part(value, index));
    }

    private Printer word(Object word) {
        text.append(word);
        return this;
    }
}
