package dev.quorate.checker.trace;

import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a counterexample in TLA+: its first state, and what each step changes. */
public final class Counterexample {
    /** A shorter value is easier to read than its difference from the one before. */
    private static final int SHORT = 40;

    /** All keywords begin with two capitals. */
    private static final Pattern NAME = Pattern.compile("(?![A-Z]{2})[A-Za-z]\\w*");

    private Counterexample() {}

    /** The lines for the trace of a result, which must have one. No value is cut off. */
    public static List<String> lines(TlcResult result) {
        List<Map<String, Value>> states = new ArrayList<>(result.trace());
        int last = states.size() - 1;
        result.loop().stream().filter(start -> start < last).forEach(start -> states.add(states.get(start)));
        List<String> actions = result.details().actions();
        List<String> lines = whole("initial state", states.get(0));
        for (int i = 1; i < states.size(); i++) {
            lines.add("\\* step " + i + (i < actions.size() ? ": " + actions.get(i) : "")
                    + (i > last ? ", which closes the loop" : ""));
            lines.addAll(changes(states.get(i - 1), states.get(i)));
        }
        return lines;
    }

    /** A conjunct for each variable that a step changes. */
    public static List<String> changes(Map<String, Value> before, Map<String, Value> after) {
        return new TreeMap<>(after)
                .entrySet().stream()
                        .filter(variable -> !variable.getValue().equals(before.get(variable.getKey())))
                        .map(variable -> "/\\ " + variable.getKey() + "' = "
                                + changed(variable.getKey(), before.get(variable.getKey()), variable.getValue()))
                        .toList();
    }

    private static List<String> whole(String title, Map<String, Value> state) {
        List<String> lines = new ArrayList<>(List.of("\\* " + title));
        new TreeMap<>(state).forEach((name, value) -> lines.add("/\\ " + name + " = " + text(value)));
        return lines;
    }

    /**
     * An expression for a new value.
     *
     * @param old an expression for the value before
     * @param before null if an ALIAS has not shown it
     */
    private static String changed(String old, Value before, Value after) {
        if (before != null && !(after instanceof Value.Seq) && haveOneDomain(before, after)) {
            return difference(old, before, after).orElseThrow();
        }
        String whole = text(after);
        return whole.length() <= SHORT || before == null
                ? whole
                : difference(old, before, after)
                        .filter(text -> text.length() < whole.length())
                        .orElse(whole);
    }

    private static Optional<String> difference(String old, Value before, Value after) {
        if (before instanceof Value.SetValue one && after instanceof Value.SetValue other) {
            String less = other.elements().containsAll(one.elements())
                    ? old
                    : "(" + old + " \\ " + text(without(one, other)) + ")";
            return Optional.of(
                    one.elements().containsAll(other.elements()) ? less : less + " \\cup " + text(without(other, one)));
        } else if (haveOneDomain(before, after)) {
            return Optional.of(
                    exceptions("!", before, after).collect(Collectors.joining(", ", "[" + old + " EXCEPT ", "]")));
        } else if (before instanceof Value.Seq one && after instanceof Value.Seq other) {
            List<Value> all = other.elements();
            return Collections.indexOfSubList(all, one.elements()) == 0
                    ? Optional.of(old + " \\o "
                            + text(new Value.Seq(all.subList(one.elements().size(), all.size()))))
                    : Optional.empty();
        } else if (before.isFunction()
                && after.isFunction()
                && after.asMappings().keySet().containsAll(before.asMappings().keySet())) {
            Map<Value, Value> fresh = new HashMap<>(after.asMappings());
            before.asMappings().forEach(fresh::remove);
            return Optional.of(text(Value.function(fresh)) + " @@ " + old);
        }
        return Optional.empty();
    }

    private static Stream<String> exceptions(String path, Value before, Value after) {
        if (before.equals(after)) {
            return Stream.empty();
        } else if (!haveOneDomain(before, after)) {
            return Stream.of(path + " = " + changed("@", before, after));
        }
        Map<Value, Value> old = before.asMappings();
        return after.asMappings().entrySet().stream()
                .filter(each -> !each.getValue().equals(old.get(each.getKey())))
                .flatMap(each -> exceptions(path + selector(each.getKey()), old.get(each.getKey()), each.getValue()))
                .sorted();
    }

    /** Unlike TLC, this writes a function as a record only if TLA+ allows the names of its fields. */
    private static String text(Value value) {
        return switch (value) {
            case Value.SetValue set ->
                set.elements().stream().map(Counterexample::text).sorted().collect(Collectors.joining(", ", "{", "}"));
            case Value.Seq sequence ->
                sequence.elements().stream().map(Counterexample::text).collect(Collectors.joining(", ", "<<", ">>"));
            case Value.Rec record
            when record.fields().keySet().stream().allMatch(Counterexample::isName) ->
                record.fields().entrySet().stream()
                        .map(field -> field.getKey() + " |-> " + text(field.getValue()))
                        .collect(Collectors.joining(", ", "[", "]"));
            default ->
                value.isFunction()
                        ? value.asMappings().entrySet().stream()
                                .map(each -> text(each.getKey()) + " :> " + text(each.getValue()))
                                .sorted()
                                .collect(Collectors.joining(" @@ ", "(", ")"))
                        : value.toString();
        };
    }

    private static boolean isName(String field) {
        return NAME.matcher(field).matches();
    }

    private static String selector(Value argument) {
        return argument instanceof Value.Str field && isName(field.value())
                ? "." + field.value()
                : "[" + text(argument) + "]";
    }

    private static boolean haveOneDomain(Value one, Value other) {
        return one.isFunction()
                && other.isFunction()
                && one.asMappings().keySet().equals(other.asMappings().keySet());
    }

    private static Value without(Value.SetValue set, Value.SetValue other) {
        Set<Value> rest = new HashSet<>(set.elements());
        rest.removeAll(other.elements());
        return new Value.SetValue(rest);
    }

    /** A state as TLC prints it. */
    public static String asInTlc(Map<String, Value> state) {
        return state.entrySet().stream()
                .map(variable -> (state.size() > 1 ? "/\\ " : "") + variable.getKey() + " = " + variable.getValue())
                .collect(Collectors.joining("\n"));
    }
}
