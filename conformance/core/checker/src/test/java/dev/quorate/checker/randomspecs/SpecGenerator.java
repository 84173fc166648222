package dev.quorate.checker.randomspecs;

import static dev.quorate.checker.randomspecs.Definitions.bullets;
import static dev.quorate.checker.randomspecs.Definitions.conjunction;
import static dev.quorate.checker.randomspecs.Definitions.tuple;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Draws a small spec and its configuration.
 *
 * <p>Two random specs hardly ever refine each other. So the abstract module has the same definitions as the root
 * module, and the two differ by a substitution.
 */
final class SpecGenerator {
    /** The name of the temporal property, if there is one. */
    static final String TEMPORAL = "Temporal";

    /** What a spec is mainly about. If each had a little of everything, its first violation would hide the others. */
    private enum Focus {
        EVERYTHING,
        /** Two flags or program counters, and one short condition on them. */
        CONTROL,
        STATES,
        STEPS,
        LIVENESS,
        REFINEMENT
    }

    private final Choices choices;
    private final Theme theme;
    private final Focus focus;

    /** The value of {@code Node}. Only numbers can be named in the spec, and only model values can be symmetric. */
    private final String nodes;

    /** How many guards are assertions and how many are constant, in percent. Each spec has its own mix. */
    private final int assertions;

    private final int constants;

    private final Variables declarations;
    private final List<Name> variables;
    private final Terms states;
    private final Terms steps;
    private final Definitions module;

    private final List<String> start = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();
    private final List<String> configuration = new ArrayList<>();

    SpecGenerator(Choices choices, Theme theme) {
        this.choices = choices;
        this.theme = theme;
        focus = choices.any(List.of(Focus.values()));
        nodes = focus == Focus.CONTROL ? "{1, 2}" : choices.any("{1, 2}", "{1, 2}", "{n1, n2}", "{n1, n2, n3}");
        assertions = choices.any(List.of(0, 0, 0, 0, 0, 40));
        constants = choices.any(List.of(0, 10, 50));
        List<Type> types = theme == Theme.GENERAL ? anyTypes() : typesOfTheme();
        declarations = theme == Theme.MANY_CELLS
                ? Variables.padded(choices, types, nodes.contains("n3") ? 3 : 2)
                : Variables.plain(types);
        variables = declarations.changing();
        List<Name> named =
                nodes.contains("n") ? List.of() : List.of(new Name("1", Type.NODE), new Name("2", Type.NODE));
        states = new Terms(
                        choices,
                        types.contains(Type.MAP) ? Maps.draw(choices) : Maps.UNUSED,
                        variables,
                        2,
                        theme == Theme.ILL_TYPED ? 12 : 0)
                .with(named);
        steps = states.with(variables.stream().map(Name::primed).toList());
        module = new Definitions(declarations.declared());
    }

    private List<Type> anyTypes() {
        // Few types in one spec, so that its variables have something to do with each other.
        List<Type> favourites = List.of(
                choices.any(theme.mainTypes()),
                choices.any(theme.mainTypes()),
                choices.any(List.of(Type.INT, Type.BOOL)),
                choices.any(List.of(Type.RECORD, Type.PHASES)));
        int count = focus == Focus.CONTROL ? 2 : 1 + choices.any(List.of(0, 1, 1, 1, 2, 2, 2, 3));
        List<Type> options = focus == Focus.CONTROL ? List.of(Type.BOOL, Type.PHASES) : favourites;
        return Stream.generate(() -> choices.any(options)).limit(count).toList();
    }

    private List<Type> typesOfTheme() {
        List<Type> types = new ArrayList<>(List.of(choices.any(theme.mainTypes())));
        types.addAll(choices.some(1, theme == Theme.MAPS ? 80 : 100, () -> choices.any(theme.otherTypes())));
        types.addAll(choices.some(1, theme.third, () -> choices.any(theme.otherTypes())));
        Collections.rotate(types, choices.below(types.size()));
        return types;
    }

    /** The text of each file, by its name. */
    Map<String, String> files() {
        boolean isLive = focus.compareTo(Focus.LIVENESS) >= 0 || (focus == Focus.EVERYTHING && choices.chance(20));
        // Liveness is mostly undecided with these two, so that is rare.
        boolean isSymmetric = nodes.contains("n") && choices.chance(isLive ? 5 : 80);
        helpers();
        behaviour();
        properties(isLive);
        configuration.add("CONSTANTS Node = %s Nil = Nil N = %s Flag = %s Idle <- Keep Shown <- Itself"
                .formatted(nodes, choices.any("2", "1"), choices.any("TRUE", "FALSE")));
        if (isSymmetric) {
            use("SYMMETRY", "Permutations(Node)");
        }
        if (choices.chance(isLive ? 6 : 15)) {
            use("VIEW", choices.any("%s", "%s", "%s", "<<Shown(%s)>>").formatted(someVariables()));
        }
        if (!choices.chance(15)) {
            configuration.add("CHECK_DEADLOCK FALSE");
        }
        return module.files(configuration);
    }

    private void helpers() {
        boolean usesModule = choices.chance(10);
        module.define("Largest(S)", "CHOOSE x \\in S \\cup {0} : \\A y \\in S : x >= y");
        module.define("Copies(b, x)", usesModule ? "CopiesIn(x, b)" : "IF x \\in DOMAIN b THEN b[x] ELSE 0");
        module.define("Put(b, x)", "IF Copies(b, x) < 2 THEN (x :> Copies(b, x) + 1) @@ b ELSE b");
        module.define("Take(b, x)", "[y \\in DOMAIN b \\ {x} |-> b[y]]");
        states.maps().define(module);
        declarations.define(module);
        // The configuration gives operators other meanings, even of a higher level.
        module.define("Idle(i)", "TRUE");
        module.define("Keep(i)", "UNCHANGED " + variables.get(0).text());
        module.define("Itself(e)", "e");
        Tables.define(module);
        Conjunctions.define(module);
    }

    private void behaviour() {
        variables.forEach(variable -> start.add(initial(variable)));
        module.define("Init", bullets("/\\", start) + declarations.ifPadded("Padded"));
        if (theme == Theme.GENERAL) {
            choices.numbered(focus == Focus.CONTROL ? 12 : 6, 75, this::action);
        } else {
            variables.forEach(variable -> choices.some(1, 90, () -> growth(variable)));
            choices.numbered(theme == Theme.CONJUNCTIONS ? 3 : 4, 75, this::action);
        }
        List<String> next = new ArrayList<>(actions);
        if (next.isEmpty()) {
            next.add("UNCHANGED vars");
        }
        module.define("Next", bullets("\\/", next));
        actions.add("Next");
        module.define("Step", "[][Next]_vars");
        module.define("Fair", conjunction(choices.some(3, 60, this::fairness)));
        module.define("Spec", "Init /\\ Step /\\ Fair");
    }

    private String initial(Name variable) {
        Type type = variable.type();
        if (type == Type.TICKET) {
            return variable.text() + choices.any(" = 0", " \\in 0..299");
        }
        if (theme == Theme.NESTED && choices.chance(40)) {
            // Not a set, because TLC may be unable to compare the two.
            return "(%1$s = %2$s \\/ %1$s = %3$s)"
                    .formatted(variable.text(), states.literal(type), states.literal(type));
        }
        return choices.chance(20)
                ? "%s \\in {%s, %s}".formatted(variable.text(), states.literal(type), states.literal(type))
                : "%s = %s".formatted(variable.text(), states.literal(type));
    }

    /** Defines an action, perhaps with a parameter. */
    private String action(int number) {
        String name = "A" + (number + 1);
        // The actions take turns, so that most variables change somewhere.
        Name variable = variables.get(number % variables.size());
        if (choices.chance(focus == Focus.CONTROL && theme == Theme.GENERAL ? 10 : 60)) {
            Name set = choices.chance(40) ? parameters(variable) : states.set();
            module.define(name + "(p)", definition(states.with("p", set.type()), variable));
            actions.add("(\\E q \\in %s : %s(q))".formatted(set.text(), name));
        } else {
            module.define(name, definition(states, variable));
            actions.add(name);
        }
        return name;
    }

    private Name parameters(Name variable) {
        return variable.type() == Type.MAP
                ? new Name(states.maps().keysOf(states, variable.text()), Type.KEY)
                : new Name("Node", Type.NODE);
    }

    private String definition(Terms terms, Name variable) {
        boolean isNested = theme == Theme.CONJUNCTIONS || (theme != Theme.GENERAL && choices.chance(10));
        String conjuncts = isNested
                ? bullets(
                        "/\\",
                        new Conjunctions(choices, module, states, this::guard, 2).conjuncts(terms.deep(1), variables))
                : body(terms, variable);
        return conjuncts + declarations.ifPadded("UNCHANGED padding");
    }

    /** Defines an action that leads to many values of a variable. Random actions alone reach only a few. */
    private String growth(Name variable) {
        String x = variable.text();
        String change = switch (variable.type()) {
            case MAP -> "(\\E k \\in Keys : $x' = With($x, k))";
            case CHANNELS -> "(\\E i, j \\in Node : i # j /\\ $x' = [$x EXCEPT ![i][j] = Cycled(@)])";
            case ROW -> "(\\E i \\in {1, 5, 12} : $x' = [$x EXCEPT ![i] = 1 - @])";
            case SET -> "(\\E i \\in 0..2 : $x' = $x \\cup {i})";
            case VOTES -> "(\\E i \\in Node : $x' = $x \\cup {i})";
            case INT -> "$x' = ($x + 1) % 3";
            case BOOL -> "$x' = ~$x";
            case TICKET -> "$x = 0 /\\ $x' \\in 1..299";
            default ->
                "(\\E p \\in Node : $x' = %s)"
                        .formatted(states.with("p", Type.NODE).deep(1).changed(variable.type(), x));
        };
        List<Name> others =
                variables.stream().filter(other -> !other.equals(variable)).toList();
        List<String> conjuncts = List.of(change.replace("$x", x), "UNCHANGED " + tuple(others));
        String name = module.defineNew("", bullets("/\\", conjuncts) + declarations.ifPadded("UNCHANGED padding"));
        actions.add(name);
        return name;
    }

    /** An action that changes at least one variable. It may contain further ones, which are written in one line. */
    private String body(Terms terms, Name first) {
        boolean isOuter = terms.depth() == states.depth();
        List<String> conjuncts = choices.some(2, 25 + assertions, () -> guard(terms.deep(1)));
        if (isOuter && choices.chance(25)) {
            Function<Terms, String> rest = inside -> body(inside.deep(1), first);
            conjuncts.add("(%s)"
                    .formatted(choices.oneOf(
                            () -> rest.apply(terms),
                            () -> rest.apply(terms) + " \\/ " + rest.apply(terms),
                            () -> terms.quantified("\\E", rest),
                            () -> terms.let(rest),
                            () -> "IF %s THEN %s ELSE %s"
                                    .formatted(terms.condition(), rest.apply(terms), rest.apply(terms)))));
        } else {
            Set<Name> changed = new LinkedHashSet<>(List.of(first));
            changed.addAll(choices.some(2, 25, () -> choices.any(variables)));
            changed.forEach(variable -> conjuncts.add(terms.assignment(variable)));
            conjuncts.add("UNCHANGED "
                    + tuple(variables.stream()
                            .filter(each -> !changed.contains(each))
                            .toList()));
        }
        conjuncts.addAll(choices.some(1, 8, () -> guard(steps.deep(1))));
        return isOuter ? bullets("/\\", conjuncts) : "(" + conjunction(conjuncts) + ")";
    }

    private String guard(Terms terms) {
        return choices.part(() -> {
            if (theme == Theme.FILTERS && choices.chance(70)) {
                return scan(terms);
            } else if (choices.chance(assertions)) {
                return "Assert(%s, \"failed\")".formatted(mostlyTrue(terms));
            } else if (choices.chance(constants)) {
                return choices.any("Flag", "~Flag", "N > 1", "(Flag \\/ N = 2)", "(\\E i \\in 1..N : i > 0)");
            }
            return terms.condition();
        });
    }

    private String scan(Terms terms) {
        return new Scans(choices, module, states).condition(terms);
    }

    private String fairness() {
        return "%s_%s(%s)"
                .formatted(
                        choices.any("WF", "SF"),
                        choices.chance(25) ? someVariables() : "vars",
                        choices.chance(30) ? "Next" : choices.any(actions));
    }

    private void properties(boolean isLive) {
        module.define("Inv", invariant());
        module.define("Rule", "[][%s]_%s".formatted(stepCondition(), choices.chance(25) ? someVariables() : "vars"));
        module.define("Live", temporal());
        module.define("Fairer", fairness());
        module.define("Abs", instance(this::mapped));
        module.define("Twin", instance(this::renamed));

        module.define(
                "Root",
                choices.chance(12)
                        ? "Init /\\ [][Next \\/ Twin!Next]_vars /\\ Fair" + choices.any("", " /\\ Twin!Fairer")
                        : "Spec");
        configuration.add("SPECIFICATION Root");
        if (theme == Theme.WIDE) {
            choices.some(4, 60, this::rareViolation);
        } else {
            safety();
        }
        if (isLive) {
            module.define(
                    TEMPORAL,
                    focus == Focus.REFINEMENT
                            ? choices.any("Abs!Fairer", "Abs!Fair", "Abs!Fair", "Abs!Live", "Abs!Spec")
                            : choices.any("Live", "Live", "Live", "Fairer"));
            configuration.add("PROPERTY " + TEMPORAL);
        }
    }

    private void safety() {
        switch (focus) {
            case EVERYTHING -> {
                choices.some(2, 40, () -> use("INVARIANT", choices.chance(15) ? "Abs!Inv" : invariant()));
                choices.some(2, 40, () -> use("PROPERTY", stepProperty()));
                choices.some(1, 30, () -> use("CONSTRAINT", invariant()));
                choices.some(1, 20, () -> use("ACTION_CONSTRAINT", stepCondition()));
            }
            case CONTROL -> use(choices.any("CONSTRAINT", "INVARIANT"), clause());
            case STATES -> use(choices.any("INVARIANT", "CONSTRAINT"), invariant());
            case STEPS -> use("PROPERTY", stepProperty());
            case LIVENESS, REFINEMENT -> choices.some(1, 10, () -> use("CONSTRAINT", invariant()));
        }
    }

    /** A property that only a few tickets can violate. Which one comes first depends on the order within a level. */
    private String rareViolation() {
        String ticket = states.named(Type.TICKET).get(0);
        String others = "%s %% 97 # %d".formatted(ticket, 1 + choices.below(96));
        Name other = variables.get(variables.get(0).type() == Type.TICKET ? variables.size() - 1 : 0);
        return choices.chance(35)
                ? use("PROPERTY", "[][%s \\/ %s]_vars".formatted(others, stepCondition()))
                : use("INVARIANT", "%s \\/ %s".formatted(others, start.get(variables.indexOf(other))));
    }

    /** A disjunction about two variables. TLC reads the second only in some states. */
    private String clause() {
        int first = choices.below(variables.size());
        Name second = variables.get(Math.floorMod(first - 1, variables.size()));
        return states.deep(0).about(variables.get(first)) + " \\/ "
                + states.deep(0).about(second);
    }

    private String stepProperty() {
        return choices.oneOf(
                () -> "Rule",
                () -> "[][%s]_vars".formatted(stepCondition()),
                () -> "Abs!Step",
                () -> "Abs!Rule",
                // The bundled TLC takes [][A]_v neither below a quantifier nor from an operator with parameters.
                () -> "Rule /\\ " + choices.any("Abs!Step", "Abs!Rule"),
                () -> module.defineNew("", "[][%s]_vars".formatted(stepCondition())));
    }

    /** Mostly with the right domains, and with ranges that a later state may leave. */
    private String typeInvariant() {
        Name variable = choices.any(variables);
        String nodes = choices.chance(90) ? "Node" : "{}";
        return variable.text() + " \\in "
                + switch (variable.type()) {
                    case FUNCTION -> "[%s -> %s]".formatted(nodes, choices.any("0..1", "0..2", "Nat"));
                    case ROW -> "[1..%d -> 0..%d]".formatted(choices.chance(90) ? 12 : 11, 1 + choices.below(2));
                    case CHANNELS ->
                        "[Node -> [%s -> %s]]"
                                .formatted(nodes, choices.any("Seq(Nat)", "Seq(0..1)", "{<<>>, <<0>>, <<1>>}"));
                    default -> "{" + variable.text() + "}";
                };
    }

    private String invariant() {
        if ((theme == Theme.NESTED || theme == Theme.MANY_CELLS) && choices.chance(60)) {
            return typeInvariant();
        }
        return choices.oneOf(
                () -> mostlyTrue(states),
                () -> mostlyTrue(states),
                () -> mostlyTrue(states) + " /\\ " + mostlyTrue(states),
                () -> states.quantified("\\A", this::mostlyTrue),
                () -> states.let(this::mostlyTrue),
                () -> "(ENABLED %s \\/ %s)".formatted(choices.any(actions), mostlyTrue(states)));
    }

    /** A formula that is false in few states. Otherwise, most searches would end at once. */
    private String mostlyTrue(Terms terms) {
        List<String> cases =
                choices.some(3, 65, () -> choices.chance(70) ? terms.deep(1).atom() : terms.condition());
        if (theme == Theme.FILTERS) {
            cases.add(0, scan(terms));
        }
        if (choices.chance(80)) {
            // True at the start, so that later states decide.
            cases.add(0, choices.any(start));
        }
        if (theme != Theme.GENERAL) {
            // These need deeper searches, until a map has some keys or a level is wide.
            start.forEach(each -> cases.addAll(choices.some(1, 60, () -> each)));
            cases.addAll(choices.some(2, 60, () -> states.deep(0).about(choices.any(variables))));
        }
        return cases.isEmpty() ? "TRUE" : "(" + String.join(" \\/ ", cases) + ")";
    }

    private String stepCondition() {
        return choices.oneOf(
                () -> mostlyTrue(steps),
                () -> "(%s => %s)".formatted(states.condition(), unchanged(states)),
                () -> "(%s \\/ %s)".formatted(unchanged(states), unchanged(states)),
                () -> states.quantified("\\A", each -> "(%s => %s)".formatted(each.condition(), unchanged(each))),
                () -> "(%s => %s')".formatted(states.condition(), mostlyTrue(states)),
                () -> "(%s \\/ %s)".formatted(choices.any(actions), mostlyTrue(steps)));
    }

    /** Says that a step leaves a variable or a part of it unchanged. */
    private String unchanged(Terms terms) {
        Name variable = choices.any(variables);
        String part = choices.chance(60) ? terms.numberIn(variable) : variable.text();
        return choices.any("(%1$s)' = %1$s", "UNCHANGED (%1$s)").formatted(part);
    }

    private String temporal() {
        return choices.oneOf(
                () -> "<>" + states.condition(),
                () -> choices.any("[]<>", "<>[]") + states.condition(),
                () -> states.condition() + " ~> " + states.condition(),
                () -> "\\A t0 \\in Node : " + states.with("t0", Type.NODE).condition() + " ~> " + mostlyTrue(states),
                () -> "[]<><<%s>>_vars".formatted(choices.any(actions)),
                () -> "<>[][%s]_vars".formatted(stepCondition()),
                () -> "[](%s => [](%s))".formatted(states.condition(), mostlyTrue(states)),
                () -> "([]<>%s) %s (<>%s)"
                        .formatted(states.condition(), choices.any("=>", "/\\", "\\/"), states.condition()));
    }

    private String instance(Function<Name, String> meaning) {
        List<String> substitutions = new ArrayList<>();
        substitutions.addAll(choices.some(1, 60, () -> choices.any("N <- 3", "N <- 1", "Flag <- ~Flag")));
        for (Name variable : variables) {
            substitutions.addAll(choices.some(1, 30, () -> variable.text() + " <- " + meaning.apply(variable)));
        }
        return "INSTANCE Abstract" + (substitutions.isEmpty() ? "" : " WITH " + String.join(", ", substitutions));
    }

    private String mapped(Name variable) {
        return choices.oneOf(
                () -> renamed(variable),
                () -> states.of(variable.type()),
                () -> states.changed(variable.type(), variable.text()));
    }

    private String renamed(Name variable) {
        List<Name> same = variables.stream()
                .filter(other -> other.type() == variable.type())
                .toList();
        return choices.any(same).text();
    }

    private String someVariables() {
        Set<Name> some = new LinkedHashSet<>(List.of(choices.any(variables)));
        some.addAll(choices.some(2, 50, () -> choices.any(variables)));
        return tuple(List.copyOf(some));
    }

    /** Defines something, and names it in the configuration. */
    private String use(String section, String definition) {
        String name = section.charAt(0) + section.substring(1, 4).toLowerCase(Locale.ROOT) + configuration.size();
        module.define(name, definition);
        configuration.add(section + " " + name);
        return name;
    }
}
