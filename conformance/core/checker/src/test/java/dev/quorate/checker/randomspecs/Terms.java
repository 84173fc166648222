package dev.quorate.checker.randomspecs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Draws TLA+ expressions of a given type. Unless a node has a name, no expression prefers it to another.
 *
 * @param names the variables and bound names that an expression may use
 * @param depth how deeply expressions may still be nested
 * @param slips how many expressions have another type than the one that was asked for, in percent
 */
record Terms(Choices choices, Maps maps, List<Name> names, int depth, int slips) {
    private static final List<Type> STRANGERS =
            List.of(Type.INT, Type.BOOL, Type.PHASE, Type.OWNER, Type.RECORD, Type.SET, Type.SEQUENCE);

    /** A variable, a primed variable or a bound name. */
    record Name(String text, Type type) {
        Name primed() {
            return new Name(text + "'", type);
        }
    }

    Terms with(List<Name> more) {
        List<Name> all = new ArrayList<>(names);
        all.addAll(more);
        return new Terms(choices, maps, all, depth, slips);
    }

    Terms with(String name, Type type) {
        return with(List.of(new Name(name, type)));
    }

    Terms deep(int levels) {
        return new Terms(choices, maps, names, levels, slips);
    }

    Terms inner() {
        return deep(depth - 1);
    }

    /** A name that is not bound yet. */
    String fresh() {
        return "e" + names.size();
    }

    List<String> named(Type type) {
        return names.stream().filter(name -> name.type == type).map(Name::text).toList();
    }

    /** The parameters, and the names that a quantifier or a LET has bound. */
    List<String> bound() {
        return names.stream()
                .map(Name::text)
                .filter(name -> name.matches("p|(e|late)\\d+"))
                .toList();
    }

    private Tables tables() {
        return new Tables(this, choices);
    }

    /** A formula. */
    String condition() {
        if (depth <= 0) {
            return atom();
        }
        Terms inner = inner();
        return choices.oneOf(
                this::atom,
                this::atom,
                this::atom,
                this::atom,
                () -> "~" + inner.condition(),
                () -> "(%s %s %s)"
                        .formatted(inner.condition(), choices.any("/\\", "\\/", "=>", "<=>"), inner.condition()),
                () -> "(%s)".formatted(inner.quantified(choices.any("\\A", "\\E"), Terms::condition)),
                () -> "(%s)".formatted(inner.let(Terms::condition)));
    }

    /** A formula about one name, or one that compares it with another value. */
    String atom() {
        return choices.oneOf(
                () -> choices.any("TRUE", "Flag"),
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::test,
                this::equation);
    }

    private String equation() {
        Name name = subject();
        return "(%s %s %s)".formatted(name.text, choices.any("=", "#"), inner().of(name.type));
    }

    private String test() {
        return about(subject());
    }

    /** A name whose value may differ from state to state. */
    private Name subject() {
        return choices.any(
                names.stream().filter(name -> !name.text.matches("\\d")).toList());
    }

    /** A formula that reads the name that was bound last. */
    String aboutNewest() {
        return about(names.getLast());
    }

    /** A formula that reads this name. */
    String about(Name name) {
        String x = name.text;
        Terms inner = inner();
        Supplier<String> number = () -> inner.of(Type.INT);
        return "(%s)"
                .formatted(
                        switch (name.type) {
                            case BOOL -> choices.any("", "~") + x;
                            case PHASE, OWNER, NODE -> x + choices.any(" = ", " # ") + inner.of(name.type);
                            case SET ->
                                choices.oneOf(
                                        () -> x + choices.any(" = {}", " # {}"),
                                        () -> number.get() + choices.any(" \\in ", " \\notin ") + x,
                                        () -> number.get() + choices.any(" \\in ", " \\notin ") + x,
                                        () -> x + " \\subseteq " + inner.of(Type.SET),
                                        () -> (choices.chance(10) ? "\"idle\"" : "1") + " \\notin " + x,
                                        () -> compared(name));
                            case VOTES ->
                                choices.oneOf(
                                        () -> x + choices.any(" = Node", " # Node", " = {}"),
                                        () -> inner.ofNode(node -> node + " \\in " + x),
                                        () -> compared(name));
                            case NETWORK ->
                                choices.oneOf(
                                        () -> compared(name),
                                        () -> inner.ofNode(node -> inner.message(node) + " \\notin " + x),
                                        () -> "%s %s \\in %s : %s"
                                                .formatted(
                                                        choices.any("\\A", "\\E"),
                                                        fresh(),
                                                        x,
                                                        inner.with(fresh(), Type.MESSAGE)
                                                                .about(new Name(fresh(), Type.MESSAGE))));
                            case FUNCTION -> inner.ofNode(node -> compare("%s[%s]".formatted(x, node)));
                            case PHASES ->
                                inner.ofNode(node ->
                                        "%s[%s] %s %s".formatted(x, node, choices.any("#", "="), literal(Type.PHASE)));
                            case NODES -> inner.ofNode(node -> compare("%s[%s].%s".formatted(x, node, field())));
                            case SHAPELESS -> x + choices.any(" = ", " # ") + choices.any("Nil", "Nil", shapeless());
                            case MAP -> maps.about(this, x);
                            case KEY -> maps.aboutKey(this, name);
                            default -> compared(name);
                        });
    }

    private String compared(Name name) {
        return compare(numberIn(name));
    }

    private String compare(String number) {
        return number
                + choices.any(" = ", " # ", " # ", " <= ", " >= ", " < ")
                + (choices.chance(40) ? inner().of(Type.INT) : literal(Type.INT));
    }

    /** A formula about a node: a bound one if there is any, or else some or all. */
    private String ofNode(Function<String, String> formula) {
        List<String> bound = nodes();
        return bound.isEmpty()
                ? "%s k%d \\in Node : %s"
                        .formatted(choices.any("\\E", "\\A"), 9 - depth, formula.apply("k" + (9 - depth)))
                : formula.apply(choices.any(bound));
    }

    List<String> nodes() {
        return names.stream()
                .filter(name -> name.type == Type.NODE || name.type == Type.MESSAGE)
                .map(name -> name.type == Type.NODE ? name.text : name.text + ".to")
                .toList();
    }

    /** A quantifier over a constant set, a variable, or an expression. */
    String quantified(String quantifier, Function<Terms, String> body) {
        Name set = set();
        return "%s %s \\in %s : %s".formatted(quantifier, fresh(), set.text, body.apply(with(fresh(), set.type)));
    }

    /** A set, with the type of its elements. */
    Name set() {
        List<Name> sets = new ArrayList<>(List.of(new Name("Node", Type.NODE), new Name("0..N - 1", Type.INT)));
        for (Name name : names) {
            switch (name.type) {
                case SET -> sets.add(new Name(name.text, Type.INT));
                case VOTES -> sets.add(new Name(name.text, Type.NODE));
                case NETWORK -> sets.add(new Name(name.text, Type.MESSAGE));
                case BAG, SEQUENCE -> sets.add(new Name("DOMAIN " + name.text, Type.INT));
                case FUNCTION, PHASES, NODES -> sets.add(new Name("DOMAIN " + name.text, Type.NODE));
                case MAP -> sets.addAll(Collections.nCopies(3, new Name(maps.keysOf(this, name.text), Type.KEY)));
                default -> {}
            }
        }
        return choices.part(() -> choices.chance(15) ? new Name(inner().of(Type.SET), Type.INT) : choices.any(sets));
    }

    String let(Function<Terms, String> body) {
        Type type = subject().type;
        return "LET %s == %s IN %s".formatted(fresh(), inner().of(type), body.apply(with(fresh(), type)));
    }

    /** An expression of a type. */
    String of(Type type) {
        List<String> same = named(type);
        if (type.name == null) {
            return choices.any(same);
        } else if (slips > 0 && choices.chance(slips)) {
            return choices.oneOf(() -> literal(type), () -> literal(choices.any(STRANGERS)), () -> subject().text);
        }
        Supplier<String> plain = () -> same.isEmpty() ? literal(type) : choices.any(same);
        if (depth <= 0) {
            return choices.oneOf(() -> literal(type), plain);
        }
        return choices.oneOf(
                () -> literal(type),
                plain,
                () -> changed(type, type == Type.SHAPELESS || !same.isEmpty() ? plain.get() : type.zero),
                () -> type == Type.INT ? numberIn(subject()) : plain.get(),
                () -> choices.chance(30)
                        ? "(IF %s THEN %s ELSE %s)".formatted(inner().condition(), inner().of(type), inner().of(type))
                        : plain.get());
    }

    /** A value without variables. */
    String literal(Type type) {
        return switch (type) {
            case INT -> choices.any("0", "1", "2", "1", "(N - 1)");
            case BOOL -> choices.any("FALSE", "TRUE");
            case PHASE -> choices.any("\"idle\"", "\"wait\"", "\"write\"", "\"done\"");
            case RECORD -> choices.any(type.zero, "[b |-> 1, a |-> 0]");
            case SET -> choices.any("{}", "{1}", "{0, 2}", "(1..2)");
            case VOTES -> choices.any("{}", "{}", "Node");
            case SEQUENCE -> choices.any("<<>>", "<<1>>", "[i \\in 1..2 |-> 0]");
            case BAG -> choices.any("<<>>", "(0 :> 1)");
            case SHAPELESS -> shapeless();
            case MAP -> maps.literal(this);
            case ROW, CHANNELS, RECORDER -> tables().literal(type);
            default -> type.zero;
        };
    }

    private String shapeless() {
        return choices.any(
                "[a |-> 0]", "Nil", "[a |-> 1]", "[a |-> 0, b |-> 1]", "[b |-> 1]", "[n \\in Node |-> 0]", "{1}", "1");
    }

    /** Gives a variable its next value. */
    String assignment(Name variable) {
        String x = variable.text();
        Type type = variable.type();
        return choices.oneOf(
                () -> x + "' = " + changed(type, x),
                () -> x + "' = " + changed(type, x),
                () -> x + "' = " + changed(type, x),
                () -> x + "' = " + of(type),
                () -> "%s' \\in {%s, %s}".formatted(x, changed(type, x), of(type)));
    }

    /** A value that is computed from another one of its type. */
    String changed(Type type, String x) {
        Terms inner = inner();
        Supplier<String> number = () -> inner.of(Type.INT);
        Supplier<String> update = () -> choices.oneOf(() -> "(@ + 1) % 3", () -> "(@ + 1) % 2", number);
        return "(%s)"
                .formatted(
                        switch (type) {
                            case INT ->
                                choices.oneOf(
                                        () -> "(%s + 1) %% 3".formatted(x),
                                        () -> "IF %s < N THEN (%s + 1) %% 3 ELSE %s".formatted(x, x, x),
                                        () -> "(%s + %s) %% 3".formatted(x, number.get()));
                            case BOOL -> choices.oneOf(() -> "~" + x, inner::condition);
                            case OWNER -> withNode("Nil", node -> node);
                            case RECORD ->
                                choices.oneOf(
                                        () -> "[%s EXCEPT !.%s = %s]".formatted(x, field(), update.get()),
                                        () -> "[%s EXCEPT !.%s = %s]".formatted(x, field(), update.get()),
                                        () -> "[a |-> %s.b, b |-> %s]".formatted(x, number.get()));
                            case FUNCTION ->
                                withNode(
                                        "[j%d \\in Node |-> (%s[j%d] + 1) %% 3]".formatted(9 - depth, x, 9 - depth),
                                        node -> "[%s EXCEPT ![%s] = %s]".formatted(x, node, update.get()));
                            case PHASES ->
                                withNode(x, node -> "[%s EXCEPT ![%s] = %s]".formatted(x, node, inner.of(Type.PHASE)));
                            case NODES ->
                                withNode(
                                        x,
                                        node -> choices.oneOf(
                                                () -> "[%s EXCEPT ![%s].%s = %s]"
                                                        .formatted(x, node, field(), update.get()),
                                                () -> "[%s EXCEPT ![%s] = %s]"
                                                        .formatted(x, node, inner.of(Type.RECORD))));
                            case SET ->
                                choices.oneOf(
                                        () -> "%s \\cup {%s}".formatted(x, number.get()),
                                        () -> "%s \\ {%s}".formatted(x, number.get()),
                                        () -> "(%s \\ {%s}) \\cup {%s}".formatted(x, number.get(), number.get()),
                                        () -> x + choices.any(" \\cup ", " \\cap ", " \\ ") + inner.of(Type.SET),
                                        () -> "{%s \\in %s : %s}"
                                                .formatted(
                                                        fresh(),
                                                        x,
                                                        inner.with(fresh(), Type.INT)
                                                                .atom()));
                            case VOTES ->
                                withNode(
                                        "Node \\ " + x,
                                        node -> "%s %s {%s}".formatted(x, choices.any("\\cup", "\\cup", "\\"), node));
                            case NETWORK -> network(x);
                            case SEQUENCE ->
                                choices.oneOf(
                                        () -> "IF Len(%s) < 2 THEN Append(%s, %s) ELSE %s"
                                                .formatted(x, x, number.get(), x),
                                        () -> "IF %s = <<>> THEN <<%s>> ELSE Tail(%s)".formatted(x, number.get(), x),
                                        () -> "SelectSeq(%s, LAMBDA v%d : v%d # %s)"
                                                .formatted(x, 9 - depth, 9 - depth, number.get()),
                                        () -> "[%s EXCEPT ![1] = %s]".formatted(x, update.get()));
                            case BAG -> "%s(%s, %s)".formatted(choices.any("Put", "Put", "Take"), x, number.get());
                            case MAP -> maps.changed(this, x);
                            case ROW, CHANNELS, RECORDER -> tables().changed(type, x);
                            case TICKET ->
                                choices.any("%s \\div 8", "(%s * 7) %% 300", "299 - %s")
                                        .formatted(x);
                            default -> literal(type);
                        });
    }

    private String network(String x) {
        String received = names.stream()
                .filter(name -> name.type == Type.MESSAGE)
                .map(name -> "(%s \\ {%s})".formatted(x, name.text))
                .findFirst()
                .orElse(x);
        return choices.oneOf(
                () -> withNode(
                        "{[to |-> t, v |-> 0] : t \\in Node}", node -> "%s \\cup {%s}".formatted(x, message(node))),
                () -> received,
                () -> withNode(received, node -> "%s \\cup {%s}".formatted(received, message(node))));
    }

    private String message(String node) {
        return "[to |-> %s, v |-> %s %% 2]".formatted(node, inner().of(Type.INT));
    }

    private String withNode(String otherwise, Function<String, String> value) {
        return nodes().isEmpty() ? otherwise : value.apply(choices.any(nodes()));
    }

    private String field() {
        return choices.any("a", "b");
    }

    /** A number from 0 to 2 that depends on a name. */
    String numberIn(Name name) {
        String x = name.text;
        return switch (name.type) {
            case INT -> x;
            case BOOL -> "(IF %s THEN 1 ELSE 0)".formatted(x);
            case RECORD -> x + "." + field();
            case MESSAGE -> x + ".v";
            case FUNCTION ->
                withNode("Largest({%s[t] : t \\in Node})".formatted(x), node -> "%s[%s]".formatted(x, node));
            case NODES -> withNode("1", node -> "%s[%s].%s".formatted(x, node, field()));
            case SET -> choices.any("(Cardinality(%s) %% 3)", "Largest(%s)").formatted(x);
            case VOTES, NETWORK -> "(Cardinality(%s) %% 3)".formatted(x);
            case SEQUENCE ->
                choices.any("Len(%s)", "Len(%s)", "(%s \\o <<0>>)[1]").formatted(x);
            case BAG -> "Copies(%s, %s)".formatted(x, literal(Type.INT));
            case MAP -> maps.numberIn(this, x);
            case ROW, CHANNELS, RECORDER -> tables().numberIn(name.type, x);
            case TICKET -> choices.any("(%s %% 3)", "((%s \\div 7) %% 3)").formatted(x);
            default -> "1";
        };
    }
}
