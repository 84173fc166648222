package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Surroundings.Figures;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Printer;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.value.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The operators of the modules TLC, TLCExt and Randomization. */
final class TlcOperators {
    private TlcOperators() {}

    static Term translate(Use use) {
        Surroundings surroundings = use.translator().surroundings;
        return switch (use.form().name) {
            case "Any" -> use.named(Kind.EVERYTHING);
            case "ToString" -> use.host((values, x) -> values.string(text(values, x[0])));
            case "Assert" -> assertion(use);
            case "SortSeq" ->
                use.hostOn(
                        List.of(use.value(0), use.callback(pair -> use.apply(1, use.item(pair, 1), use.item(pair, 2)))),
                        (values, x) -> sorted(values, x[0], x[1]));
            case "Print", "PrintT" -> use.host((values, x) -> print(surroundings, values, x), Slot.PRINTS);
            case "JavaTime" ->
                use.host(
                        (values, _) -> Numbers.of(values, (System.currentTimeMillis() / 1000) & Integer.MAX_VALUE),
                        Slot.STATEFUL);
            case "TLCGet" -> get(use);
            case "TLCSet" -> use.host((values, x) -> set(surroundings, values, x[0], x[1]), Slot.STATEFUL);
            case "TLCExt!TLCGetOrDefault" ->
                use.host(
                        (values, x) ->
                                surroundings.register(values, x[0]) == 0 ? x[1] : surroundings.register(values, x[0]),
                        Slot.STATEFUL);
            case "TLCExt!Trace" -> trace(use);
            case "TLCExt!TLCCache" -> {
                // Without an effect, only the time can tell a kept value from a new one.
                Term value = use.value(0);
                yield value.reads().has(Slot.RANDOM) || value.reads().has(Slot.STATEFUL)
                        ? Translator.unsupported("TLCCache of a random value or a register", List.of(), use.place())
                        : value;
            }
            case "TLCExt!TLCFP" ->
                use.host((values, x) -> Numbers.of(values, Long.hashCode(values.hash(Listing.settled(values, x[0])))));
            case "RandomElement" ->
                use.host((values, x) -> Samples.element(values, surroundings.random(), x[0]), Slot.RANDOM);
            case "RandomSubset" ->
                use.host((values, x) -> Samples.subset(values, surroundings.random(), x[0], x[1]), Slot.RANDOM);
            case "RandomSetOfSubsets" ->
                use.host((values, x) -> Samples.subsets(values, surroundings.random(), x[0], x[1], x[2]), Slot.RANDOM);
            default -> Translator.unsupported("the operator " + use.form().name, List.of(), use.place());
        };
    }

    /** A finite value is shown with its elements. */
    private static String text(Values values, int value) {
        int height = values.height();
        try {
            return Printer.whole(values, Listing.settled(values, value));
        } catch (Failure e) {
            values.popTo(height);
            return Printer.whole(values, value);
        }
    }

    private static int print(Surroundings surroundings, Values values, int[] arguments) {
        values.heap().requireOneThread();
        boolean hasResult = arguments.length > 1;
        surroundings.print(text(values, arguments[0]) + (hasResult ? "  " + text(values, arguments[1]) : ""));
        return hasResult ? arguments[1] : Values.TRUE;
    }

    private static Term assertion(Use use) {
        Term fail = use.hostOn(List.of(use.value(1)), (values, message) -> {
            throw new Failure(
                    Failure.Cause.ASSERTION,
                    () -> "The first argument of Assert evaluated to FALSE; the second argument was:\n"
                            + Printer.briefly(values, message[0]));
        });
        return Term.ifThenElse(use.value(0), Term.TRUE, fail, use.place());
    }

    /** TLC's insertion sort. The operator need not be an order, and then the algorithm decides the result. */
    private static int sorted(Values values, int sequence, int isBefore) {
        int[] items = Sequences.items(values, sequence);
        for (int i = 1; i < items.length; i++) {
            int item = items[i];
            int at = i;
            while (at > 0
                    && values.isTrue(Functions.apply(values, isBefore, Sequences.of(values, item, items[at - 1])))) {
                items[at] = items[at - 1];
                at--;
            }
            items[at] = item;
        }
        return Sequences.of(values, items);
    }

    private static Term get(Use use) {
        Translator translator = use.translator();
        Surroundings surroundings = translator.surroundings;
        Term key = use.value(0);
        String name = key.isConstant() && translator.values.kind(key.value()) == Kind.STRING
                ? translator.values.text(key.value())
                : "";
        if (name.equals("level")) {
            State now = use.where().now();
            // The mark keeps a definition that an assumption has used from counting as a constant.
            return now == null ? use.host((_, _) -> Values.small(0), Slot.STATEFUL) : Term.read(now.level);
        }
        // The options do not change during a search.
        Slot[] marks = name.equals("config") || name.startsWith("-D") ? new Slot[0] : new Slot[] {Slot.STATEFUL};
        return use.host((values, x) -> get(surroundings, values, x[0]), marks);
    }

    private static int get(Surroundings surroundings, Values values, int key) {
        if (!isRegister(values, key)) {
            return Trees.valueOf(values, figure(surroundings, values.text(key)));
        } else if (surroundings.register(values, key) == 0) {
            throw values.failure("TLCGet(%s) is undefined: no TLCSet has set this register", key);
        }
        return surroundings.register(values, key);
    }

    private static boolean isRegister(Values values, int key) {
        if (values.kind(key) == Kind.STRING) {
            return values.text(key).startsWith("s:");
        } else if (Numbers.intOf(values, key) < 0) {
            throw values.expected("the number of a register", key);
        }
        return true;
    }

    private static Value figure(Surroundings surroundings, String name) {
        Figures figures = surroundings.figures();
        return switch (name) {
            case "generated" -> Value.of(figures.generated());
            case "distinct" -> Value.of(figures.distinct());
            case "queue" -> Value.of(figures.queue());
            case "diameter" -> Value.of(figures.diameter());
            case "duration" -> Value.of(surroundings.seconds());
            case "stats" -> {
                Map<String, Value> fields = new HashMap<>(Map.of("worker", Value.of(0)));
                for (String each : List.of("generated", "distinct", "queue", "diameter", "duration")) {
                    fields.put(each, figure(surroundings, each));
                }
                surroundings.simulation().ifPresent(_ -> fields.put("traces", Value.of(figures.traces())));
                yield Value.record(fields);
            }
            case "config" -> settings(surroundings);
            // TLC composes actions only with this property. Here it is always on.
            case "-Dtlc2.tool.impl.Tool.cdot" -> Value.of("true");
            default -> {
                if (!name.startsWith("-D")) {
                    throw Failure.unsupported("TLCGet(\"" + name + "\")");
                }
                surroundings.noteReadOfMachine();
                yield Value.of(surroundings.property(name.substring(2), name));
            }
        };
    }

    private static Value settings(Surroundings surroundings) {
        Map<String, Value> fields = new HashMap<>(Map.of(
                "mode", Value.of("bfs"), "worker", Value.of(1), "deadlock", Value.of(surroundings.checksDeadlock())));
        surroundings
                .simulation()
                .ifPresent(walks -> fields.putAll(Map.of(
                        "mode", Value.of("simulate"),
                        "depth", Value.of(walks.depth()),
                        "traces", Value.of(walks.behaviours()),
                        "seed", Value.of(Long.toString(walks.seed())))));
        return Value.record(fields);
    }

    private static int set(Surroundings surroundings, Values values, int key, int value) {
        if (isRegister(values, key)) {
            surroundings.setRegister(values, key, value);
        } else if (!values.text(key).equals("exit")) {
            throw Failure.unsupported("TLCSet(\"" + values.text(key) + "\", ...)");
        } else if (values.isTrue(value)) {
            surroundings.exit();
        }
        return Values.TRUE;
    }

    /** The states from an initial one to the one in which it is evaluated, as records. */
    private static Term trace(Use use) {
        Translator translator = use.translator();
        State now = use.where().now();
        if (now == null) {
            return Translator.failure("Trace has a value only in a state", use.place());
        }
        List<String> names = translator.variables.names();
        Term state = translator.tuple(
                now.slots.subList(0, names.size()).stream().map(Term::read).toList(), use.place());
        return Term.host(
                (values, x) -> {
                    int[] keys = names.stream().mapToInt(values::string).toArray();
                    int[] path = translator.surroundings.trace();
                    int[] records = new int[Math.max(1, Numbers.intOf(values, x[1]))];
                    if (path.length < (records.length - 1) * keys.length) {
                        throw Failure.unsupported("Trace in this place");
                    }
                    for (int i = 0; i < records.length - 1; i++) {
                        int[] earlier = Arrays.copyOfRange(path, i * keys.length, (i + 1) * keys.length);
                        records[i] = Functions.ofPairs(values, keys, earlier);
                    }
                    records[records.length - 1] = Functions.ofPairs(values, keys, Sequences.items(values, x[0]));
                    return Sequences.of(values, records);
                },
                List.of(Slot.STATEFUL),
                List.of(state, Term.read(now.level)),
                use.place());
    }
}
