package dev.quorate.suite.randomspecs;

import dev.quorate.suite.randomspecs.Terms.Name;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Draws a small spec and its configuration.
 *
 * <p>Two random specs hardly ever refine each other. So the abstract module has the same definitions as the root
 * module, and the two differ by a substitution.
 */
final class SpecGenerator {
    /** The name of the temporal property, if there is one. */
    static final String TEMPORAL = "Temporal";

    private static final Pattern WORD = Pattern.compile("(?:Abs!|Twin!)?[A-Za-z][A-Za-z0-9]*");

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
    private final Focus focus;

    /** The value of {@code Node}. Only numbers can be named in the spec, and only model values can be symmetric. */
    private final String nodes;

    /** How many guards are assertions and how many are constant, in percent. Each spec has its own mix. */
    private final int assertions;

    private final int constants;

    private final List<Name> variables = new ArrayList<>();
    private final Terms states;
    private final Terms steps;

    /** All definitions, in order. Only those that the configuration needs are written. */
    private final Map<String, String> definitions = new LinkedHashMap<>();

    private final List<String> start = new ArrayList<>();
    private final List<String> actions = new ArrayList<>();
    private final List<String> configuration = new ArrayList<>();

    SpecGenerator(Choices choices) {
        this.choices = choices;
        focus = choices.any(List.of(Focus.values()));
        nodes = focus == Focus.CONTROL ? "{1, 2}" : choices.any("{1, 2}", "{1, 2}", "{n1, n2}", "{n1, n2, n3}");
        assertions = choices.any(List.of(0, 0, 0, 0, 0, 40));
        constants = choices.any(List.of(0, 10, 50));
        List<Type> types =
                Arrays.stream(Type.values()).filter(type -> type.name != null).toList();
        // Few types in one spec, so that its variables have something to do with each other.
        List<Type> favourites = List.of(
                choices.any(types),
                choices.any(types),
                choices.any(List.of(Type.INT, Type.BOOL)),
                choices.any(List.of(Type.RECORD, Type.PHASES)));
        for (int i = 0, count = focus == Focus.CONTROL ? 2 : 1 + choices.any(List.of(0, 1, 1, 1, 2, 2, 2, 3));
                i < count;
                i++) {
            Type type = choices.any(focus == Focus.CONTROL ? List.of(Type.BOOL, Type.PHASES) : favourites);
            variables.add(new Name(type.name + (i + 1), type));
        }
        List<Name> named =
                nodes.contains("n") ? List.of() : List.of(new Name("1", Type.NODE), new Name("2", Type.NODE));
        states = new Terms(choices, variables, 2).with(named);
        steps = states.with(variables.stream()
                .map(variable -> new Name(variable.text() + "'", variable.type()))
                .toList());
    }

    /** The text of each file, by its name. */
    Map<String, String> files() {
        boolean isLive = focus.compareTo(Focus.LIVENESS) >= 0 || (focus == Focus.EVERYTHING && choices.chance(20));
        // The engine refuses liveness with these two, so that is rare.
        boolean isSymmetric = nodes.contains("n") && choices.chance(isLive ? 5 : 80);
        helpers();
        behaviour();
        properties(isLive);
        configuration.add("CONSTANTS Node = %s Nil = Nil N = %s Flag = %s"
                .formatted(nodes, choices.any("2", "1"), choices.any("TRUE", "FALSE")));
        if (isSymmetric) {
            use("SYMMETRY", "Permutations(Node)");
        }
        if (choices.chance(isLive ? 6 : 15)) {
            use("VIEW", someVariables());
        }
        if (!choices.chance(15)) {
            configuration.add("CHECK_DEADLOCK FALSE");
        }
        return write();
    }

    private void helpers() {
        boolean usesModule = choices.chance(10);
        define("Largest(S)", "CHOOSE x \\in S \\cup {0} : \\A y \\in S : x >= y");
        define("Copies(b, x)", usesModule ? "CopiesIn(x, b)" : "IF x \\in DOMAIN b THEN b[x] ELSE 0");
        define("Put(b, x)", "IF Copies(b, x) < 2 THEN (x :> Copies(b, x) + 1) @@ b ELSE b");
        define("Take(b, x)", "[y \\in DOMAIN b \\ {x} |-> b[y]]");
        define("vars", tuple(variables));
    }

    private void behaviour() {
        variables.forEach(variable -> start.add(initial(variable)));
        define("Init", bullets("/\\", start));
        choices.numbered(focus == Focus.CONTROL ? 12 : 6, 75, this::action);
        List<String> next = new ArrayList<>(actions);
        if (next.isEmpty()) {
            next.add("UNCHANGED vars");
        }
        define("Next", bullets("\\/", next));
        actions.add("Next");
        define("Step", "[][Next]_vars");
        define("Fair", conjunction(choices.some(3, 60, this::fairness)));
        define("Spec", "Init /\\ Step /\\ Fair");
    }

    private String initial(Name variable) {
        Type type = variable.type();
        return choices.chance(20)
                ? "%s \\in {%s, %s}".formatted(variable.text(), states.literal(type), states.literal(type))
                : "%s = %s".formatted(variable.text(), states.literal(type));
    }

    /** Defines an action, perhaps with a parameter. */
    private String action(int number) {
        String name = "A" + (number + 1);
        // The actions take turns, so that most variables change somewhere.
        Name variable = variables.get(number % variables.size());
        if (choices.chance(focus == Focus.CONTROL ? 10 : 60)) {
            Name set = choices.chance(40) ? new Name("Node", Type.NODE) : states.set();
            define(name + "(p)", body(states.with("p", set.type()), variable));
            actions.add("(\\E q \\in %s : %s(q))".formatted(set.text(), name));
        } else {
            define(name, body(states, variable));
            actions.add(name);
        }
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
            changed.forEach(variable -> conjuncts.add(assignment(terms, variable)));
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
            if (choices.chance(assertions)) {
                return "Assert(%s, \"failed\")".formatted(mostlyTrue(terms));
            } else if (choices.chance(constants)) {
                return choices.any("Flag", "~Flag", "N > 1", "(Flag \\/ N = 2)", "(\\E i \\in 1..N : i > 0)");
            }
            return terms.condition();
        });
    }

    private String assignment(Terms terms, Name variable) {
        String x = variable.text();
        Type type = variable.type();
        return choices.oneOf(
                () -> x + "' = " + terms.changed(type, x),
                () -> x + "' = " + terms.changed(type, x),
                () -> x + "' = " + terms.changed(type, x),
                () -> x + "' = " + terms.of(type),
                () -> "%s' \\in {%s, %s}".formatted(x, terms.changed(type, x), terms.of(type)));
    }

    private String fairness() {
        return "%s_%s(%s)"
                .formatted(
                        choices.any("WF", "SF"),
                        choices.chance(25) ? someVariables() : "vars",
                        choices.chance(30) ? "Next" : choices.any(actions));
    }

    private void properties(boolean isLive) {
        define("Inv", invariant());
        define("Rule", "[][%s]_%s".formatted(stepCondition(), choices.chance(25) ? someVariables() : "vars"));
        define("Live", temporal());
        define("Fairer", fairness());
        define("Abs", instance(this::mapped));
        define("Twin", instance(this::renamed));

        define(
                "Root",
                choices.chance(12)
                        ? "Init /\\ [][Next \\/ Twin!Next]_vars /\\ Fair" + choices.any("", " /\\ Twin!Fairer")
                        : "Spec");
        configuration.add("SPECIFICATION Root");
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
        if (isLive) {
            define(
                    TEMPORAL,
                    focus == Focus.REFINEMENT
                            ? choices.any("Abs!Fairer", "Abs!Fair", "Abs!Fair", "Abs!Live", "Abs!Spec")
                            : choices.any("Live", "Live", "Live", "Fairer"));
            configuration.add("PROPERTY " + TEMPORAL);
        }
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
                () -> "Rule", () -> "[][%s]_vars".formatted(stepCondition()), () -> "Abs!Step", () -> "Abs!Rule");
    }

    private String invariant() {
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
        if (choices.chance(80)) {
            // True at the start, so that later states decide.
            cases.add(0, choices.any(start));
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
        define(name, definition);
        configuration.add(section + " " + name);
        return name;
    }

    private void define(String name, String body) {
        definitions.put(name.replaceFirst("\\(.*", ""), name + " ==" + (body.startsWith("\n") ? "" : " ") + body);
    }

    private Map<String, String> write() {
        String text = String.join("\n", configuration) + "\n";
        Set<String> root = needed(words(text));
        Set<String> abstracted = needed(root.stream()
                .filter(word -> word.contains("!"))
                .map(word -> word.substring(word.indexOf('!') + 1))
                .toList());
        Map<String, String> files = new LinkedHashMap<>();
        files.put("Random.tla", module("Random", root));
        if (!abstracted.isEmpty()) {
            files.put("Abstract.tla", module("Abstract", abstracted));
        }
        files.put("Random.cfg", text);
        return files;
    }

    /** These words, and all words in the definitions that they lead to. */
    private Set<String> needed(List<String> words) {
        Set<String> needed = new LinkedHashSet<>();
        List<String> todo = new ArrayList<>(words);
        while (!todo.isEmpty()) {
            String word = todo.remove(todo.size() - 1);
            if (needed.add(word)) {
                todo.addAll(
                        word.contains("!")
                                ? List.of(word.substring(0, word.indexOf('!')))
                                : words(definitions.getOrDefault(word, "")));
            }
        }
        return needed;
    }

    private String module(String name, Set<String> needed) {
        // Parsing the standard modules takes more time than the search.
        List<String> modules = new ArrayList<>(List.of("Naturals"));
        String text = definitions.entrySet().stream()
                .filter(definition -> needed.contains(definition.getKey()))
                .map(definition -> definition.getValue() + "\n")
                .collect(Collectors.joining());
        addIf(!Collections.disjoint(needed, Set.of("Len", "Tail", "SelectSeq", "o")), "Sequences", modules);
        addIf(needed.contains("Cardinality"), "FiniteSets", modules);
        addIf(needed.contains("CopiesIn"), "Bags", modules);
        addIf(text.contains(":>") || needed.contains("Assert") || needed.contains("Permutations"), "TLC", modules);
        return "---- MODULE %s ----\nEXTENDS %s\nCONSTANTS Node, Nil, N, Flag\nVARIABLES %s\n%s====\n"
                .formatted(
                        name,
                        String.join(", ", modules),
                        names(variables),
                        text.replaceAll("\\s+/\\\\ UNCHANGED <<>>", ""));
    }

    private static void addIf(boolean isNeeded, String module, List<String> modules) {
        if (isNeeded) {
            modules.add(module);
        }
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static String bullets(String bullet, List<String> items) {
        return items.stream().map(item -> "\n    " + bullet + " " + item).collect(Collectors.joining());
    }

    private static String conjunction(List<String> conjuncts) {
        return conjuncts.isEmpty() ? "TRUE" : String.join(" /\\ ", conjuncts);
    }

    private static String tuple(List<Name> names) {
        return "<<" + names(names) + ">>";
    }

    private static String names(List<Name> names) {
        return names.stream().map(Name::text).collect(Collectors.joining(", "));
    }
}
