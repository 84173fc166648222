package dev.quorate.checker.randomspecs;

import static dev.quorate.checker.randomspecs.Definitions.bullets;
import static dev.quorate.checker.randomspecs.Definitions.conjunction;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Draws actions that give the variables their values bit by bit. Each conjunct assigns some of the variables that are
 * still open, and may read the primed ones before it.
 *
 * @param states the expressions outside of any action
 * @param guards draws a condition
 * @param depth how deeply actions may still be nested
 */
record Conjunctions(Choices choices, Definitions module, Terms states, Function<Terms, String> guards, int depth) {
    /** A module for instances that substitute a variable and an expression. */
    static final String REGISTER = """
            ---- MODULE Register ----
            CONSTANT Hook(_)
            VARIABLES content, fallback
            Hooked == Hook(0) /\\ content' = fallback
            Write(e) == content' = e
            WriteOrReset(e) == Write(e) \\/ content' = fallback
            ====
            """;

    static void define(Definitions module) {
        module.define("Becomes(v, e)", "v' = e");
        module.define("Is(v, e)", "v = e");
        module.define("Both(A, B)", "A /\\ B");
        module.define("Either(A, B)", "A \\/ B");
        module.define("ForSome(S, A(_))", "\\E s \\in S : A(s)");
    }

    /** The conjuncts of an action that assigns these variables. */
    List<String> conjuncts(Terms terms, List<Name> variables) {
        List<String> conjuncts = choices.some(1, 15, () -> guard(terms));
        List<Name> open = new ArrayList<>(variables);
        Collections.rotate(open, choices.below(3));
        Terms known = terms;
        while (!open.isEmpty()) {
            List<Name> group = List.copyOf(open.subList(0, 1 + choices.below(open.size())));
            conjuncts.add(action(known, group));
            open.removeAll(group);
            known = known.with(group.stream().map(Name::primed).toList());
        }
        Terms afterwards = known;
        conjuncts.addAll(choices.some(1, 10 * depth + 10, () -> guard(afterwards)));
        return conjuncts;
    }

    /** Most are true in several ways. TLC continues once for each, unless all variables have their values. */
    private String guard(Terms terms) {
        return choices.oneOf(
                () -> guards.apply(terms),
                () -> "(%s \\/ %s)".formatted(guards.apply(terms), guards.apply(terms)),
                () -> "(%s \\/ %s \\/ N > 0)".formatted(guards.apply(terms), guards.apply(terms)),
                () -> "(%s)".formatted(terms.quantified("\\E", each -> each.atom() + " \\/ Flag")),
                () -> "(%sENABLED %s \\/ %s)".formatted(choices.any("", "~"), separate(), terms.atom()));
    }

    /** The name of an action that has nothing to do with its surroundings. */
    private String separate() {
        Name variable = choices.any(
                states.names().stream().filter(name -> name.type().name != null).toList());
        return module.defineNew("", states.deep(1).condition() + " /\\ " + assignment(states.deep(1), variable));
    }

    private String action(Terms terms, List<Name> group) {
        Supplier<String> plain = () -> conjunction(
                group.stream().map(variable -> assignment(terms, variable)).toList());
        if (depth == 0) {
            return plain.get();
        }
        Conjunctions inner = new Conjunctions(choices, module, states, guards, depth - 1);
        return choices.oneOf(
                plain,
                plain,
                plain,
                plain,
                () -> "(%s \\/ %s)".formatted(inner.whole(terms, group), inner.whole(terms, group)),
                () -> "(%s)".formatted(inner.around(terms, group)),
                () -> "(%s)".formatted(inner.byOperator(terms, group)),
                () -> "(%s)".formatted(inner.outOfOrder(terms, group)));
    }

    private String whole(Terms terms, List<Name> group) {
        return "(%s)".formatted(conjunction(conjuncts(terms, group)));
    }

    private String assignment(Terms terms, Name variable) {
        String x = variable.text();
        Supplier<String> value = () -> terms.changed(variable.type(), x);
        return choices.oneOf(
                () -> "UNCHANGED " + x,
                () -> choices.any("UNCHANGED <<%s>>", "%1$s' = %1$s").formatted(x),
                () -> terms.assignment(variable),
                () -> terms.assignment(variable),
                () -> history(terms, variable),
                () -> history(terms, variable),
                () -> switch (variable.type()) {
                    case INT -> "%s' \\in 0..%s".formatted(x, terms.of(Type.INT));
                    case SET, VOTES -> "%1$s' \\in SUBSET %1$s".formatted(x);
                    default -> "%s' \\in {%s, %s}".formatted(x, x, value.get());
                },
                () -> choices.any("Becomes(%s, %s)", "Is(%s', %s)").formatted(x, value.get()),
                () -> choices.any("%s!Write(%s)", "%s!WriteOrReset(%s)", "%s!Hooked")
                        .formatted(register(variable), value.get()));
    }

    /** An assignment that records what the step has done to another variable, if one has its value already. */
    private String history(Terms terms, Name variable) {
        List<Name> assigned = states.names().stream()
                .filter(name -> terms.names().contains(name.primed()))
                .toList();
        if (assigned.isEmpty()) {
            return terms.assignment(variable);
        }
        Name other = choices.any(assigned);
        String condition = choices.chance(50) ? terms.about(other.primed()) : "%1$s' # %1$s".formatted(other.text());
        String x = variable.text();
        return variable.type() == Type.INT && choices.chance(60)
                ? "%s' = (%s + %s) %% 3".formatted(x, terms.numberIn(other.primed()), terms.of(Type.INT))
                : "%1$s' = (IF %2$s THEN %3$s ELSE %1$s)".formatted(x, condition, terms.changed(variable.type(), x));
    }

    private String register(Name variable) {
        String fallback = states.deep(1).of(variable.type());
        return module.defineNew(
                "",
                "INSTANCE Register WITH content <- %s, fallback <- %s, Hook <- Idle"
                        .formatted(variable.text(), fallback));
    }

    /** An action inside a quantifier, a LET, an IF or the like. */
    private String around(Terms terms, List<Name> group) {
        Function<Terms, String> body = inside -> whole(inside, group);
        Supplier<String> action = () -> body.apply(terms);
        return choices.oneOf(
                () -> terms.let(body),
                () -> terms.quantified("\\E", body),
                () -> terms.quantified("\\E", each -> each.aboutNewest() + " /\\ " + each.let(body)),
                () -> "\\A %s \\in 1..N : %s".formatted(terms.fresh(), body.apply(terms.with(terms.fresh(), Type.INT))),
                () -> "IF %s THEN %s ELSE %s".formatted(guard(terms), action.get(), action.get()),
                () -> "CASE %s -> %s [] %s -> %s"
                        .formatted(terms.atom(), action.get(), choices.any("OTHER", "N > 0"), action.get()),
                () -> "(%1$s => %2$s) /\\ (~%1$s => %3$s)".formatted(terms.atom(), action.get(), action.get()),
                () -> choices.any("[%s]_%s", "<<%s>>_%s").formatted(action.get(), Definitions.tuple(group)));
    }

    private String byOperator(Terms terms, List<Name> group) {
        Supplier<String> action = () -> whole(terms, group);
        Terms inside = terms.with(terms.fresh(), Type.INT);
        return choices.oneOf(
                () -> call(terms, terms.fresh(), terms.of(Type.INT), conjuncts(inside, group)),
                () -> call(terms, terms.fresh(), terms.numberIn(choices.any(group)), conjuncts(inside, group)),
                () -> "Either(%s, %s)".formatted(action.get(), action.get()),
                () -> choices.any("Both(%s, %s)", "Both(%2$s, %1$s)").formatted(guard(terms), action.get()),
                () -> "ForSome(0..%s, LAMBDA %s : %s)"
                        .formatted(terms.of(Type.INT), terms.fresh(), whole(inside, group)),
                () -> "LET act%1$d == %2$s IN (%3$s /\\ act%1$d) \\/ act%1$d"
                        .formatted(depth, action.get(), guard(terms)));
    }

    /** Defines an operator with all bound names and one more as its parameters, and applies it. */
    private String call(Terms terms, String parameter, String argument, List<String> body) {
        String bound =
                String.join("", terms.bound().stream().map(name -> name + ", ").toList());
        return module.defineNew("(" + bound + parameter + ")", bullets("/\\", body)) + "(" + bound + argument + ")";
    }

    /** Conjuncts whose meaning depends on what TLC has evaluated before them. */
    private String outOfOrder(Terms terms, List<Name> group) {
        Name first = group.get(0);
        Supplier<String> some = () -> "(%s \\/ %s)"
                .formatted(
                        assignment(terms, first),
                        choices.chance(50) ? assignment(terms, choices.any(group)) : guard(terms));
        return choices.oneOf(
                // The last conjunct tests the variable after one disjunct, and assigns it after the other.
                () -> some.get() + " /\\ " + whole(terms, group),
                () -> some.get() + " /\\ " + whole(terms, group),
                () -> "%s /\\ %s /\\ %s"
                        .formatted(
                                some.get(),
                                assignment(terms, first),
                                whole(terms.with(List.of(first.primed())), group)),
                () -> namedEarly(terms, group),
                () -> namedEarly(terms, group),
                () -> "%1$s # 0 /\\ %2$s /\\ 2 \\div %1$s > 0".formatted(terms.numberIn(first), whole(terms, group)),
                () -> "(%s /\\ %s > 2 /\\ %s) \\/ %s"
                        .formatted(
                                assignment(terms, first),
                                terms.numberIn(choices.chance(50) ? first.primed() : first),
                                choices.any("Assert(FALSE, \"unreachable\")", "(\\E z \\in Nat : z > 0)"),
                                whole(terms, group)));
    }

    /** Names an expression about a primed variable before that has a value. It has another one in each disjunct. */
    private String namedEarly(Terms terms, List<Name> group) {
        Name first = group.get(0);
        String name = "late" + depth;
        String value = terms.numberIn(first.primed());
        Terms later = terms.with(name, Type.INT);
        List<String> body = new ArrayList<>(List.of(
                "(%s \\/ %s)".formatted(assignment(terms, first), assignment(terms, first)),
                name + " # " + choices.any("2", "1", "0")));
        body.addAll(conjuncts(later, group.subList(1, group.size())));
        return choices.chance(50)
                ? call(terms, name, value, body)
                : "LET %s == %s IN %s".formatted(name, value, conjunction(body));
    }
}
