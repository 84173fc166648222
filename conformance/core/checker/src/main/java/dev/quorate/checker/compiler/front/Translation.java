package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.liveness.Formula;
import dev.quorate.checker.compiler.syntax.Configuration;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.tlc.TlcMessages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** All that a configuration asks to check, as terms and temporal formulas. */
public final class Translation {
    /** The terms of a search. Those that check a state read the next one. */
    public enum Root {
        INIT,
        NEXT,
        /** The CONSTRAINTs. */
        STATE_IS_WITHIN,
        /** Also the ACTION_CONSTRAINTs. */
        STEP_IS_WITHIN,
        // These give the number of a violated check, counted from 1, or else the number 0.
        INVARIANTS,
        INITIAL_PROPERTIES,
        STEP_PROPERTIES,
        /** The VIEW, unless it only selects variables. */
        VIEW;

        /** Its number among the roots of a program. */
        @SuppressWarnings("EnumOrdinal") // The roots are in this order.
        public int index() {
            return ordinal();
        }
    }

    /**
     * An invariant or a property, by its name in the configuration.
     *
     * @param isInvariant whether it is about each single state
     */
    public record Check(String name, boolean isInvariant) {}

    private final Spec spec;
    private final Translator translator;
    private final Temporal temporal;
    private final Behaviours behaviours;
    private final Coverage coverage;
    private final Map<Root, Term> roots = new EnumMap<>(Root.class);
    private final List<Check> checks = new ArrayList<>();
    private final Map<Root, List<Conjunct>> conjuncts = new EnumMap<>(Root.class);
    private final Map<String, List<Formula>> liveness = new LinkedHashMap<>();
    private final List<Formula> fairness = new ArrayList<>();
    private final List<Meaning> invariants = new ArrayList<>();
    private final List<Form> squares = new ArrayList<>();
    private int[] shown;

    /**
     * A part of a check.
     *
     * @param check its number, counted from 1
     */
    public record Conjunct(int check, Term formula) {}

    /**
     * Translates a model.
     *
     * @throws dev.quorate.checker.model.BadInputException if the configuration does not fit the spec
     * @throws dev.quorate.checker.compiler.values.Failure if a formula is not supported
     */
    public Translation(Spec spec) {
        this.spec = spec;
        translator = spec.translator;
        temporal = new Temporal(translator, spec.step);
        behaviours = new Behaviours(spec);
        Configuration configuration = spec.configuration;
        coverage = new Coverage(behaviours);
        roots.put(Root.INIT, spec.successors(behaviours.init()));
        roots.put(Root.NEXT, Generator.forStates(translator, coverage).generate(behaviours.next(), Disjuncts.UNNAMED));
        if (configuration.one("SPECIFICATION").isEmpty() && reads(Slot.TEMPORAL)) {
            throw configuration.error("INIT or NEXT names a temporal formula; write SPECIFICATION in place of both");
        }

        List<Term> constraints = new ArrayList<>();
        configuration.all("CONSTRAINT").forEach(name -> constraints.add(predicate(named(name))));
        roots.put(Root.STATE_IS_WITHIN, Term.and(constraints, Place.NOWHERE));
        configuration
                .all("ACTION_CONSTRAINT")
                .forEach(name -> constraints.add(translator.value(named(name), spec.step)));
        roots.put(Root.STEP_IS_WITHIN, Term.and(constraints, Place.NOWHERE));

        configuration.all("INVARIANT").forEach(this::addInvariant);
        configuration.all("PROPERTY").forEach(this::addProperty);
        for (Root root : List.of(Root.INVARIANTS, Root.INITIAL_PROPERTIES, Root.STEP_PROPERTIES)) {
            roots.put(root, firstViolated(conjuncts.getOrDefault(root, List.of())));
        }
        Predicates predicates = new Predicates(translator, spec.afterStep);
        tryFirst(Root.INVARIANTS, predicates.allHold(invariants));
        tryFirst(Root.STEP_PROPERTIES, predicates.allStepsHold(squares, spec.step));

        if (!liveness.isEmpty()) {
            behaviours.temporal().forEach(conjunct -> fairness.add(temporal.formula(conjunct)));
        }
        if (!behaviours.hasNext() && !(checks.isEmpty() && liveness.isEmpty())) {
            throw configuration.error("it asks for a check of states, but has no SPECIFICATION, or no INIT and NEXT");
        }
        shown = IntStream.range(0, translator.variables.size()).toArray();
        roots.put(Root.VIEW, Term.TRUE);
        configuration.one("VIEW").ifPresent(this::addView);
    }

    public Spec spec() {
        return spec;
    }

    public Behaviours behaviours() {
        return behaviours;
    }

    public Coverage coverage() {
        return coverage;
    }

    /** The actions, by the numbers that their steps are reported with. */
    public List<Disjuncts.Label> actions() {
        return coverage.disjuncts.labels();
    }

    /** Its roots are in the order of {@link Root}. */
    public Program program(Program.Mode mode) {
        return program(mode, List.of());
    }

    /** The same, followed by further terms. */
    public Program program(Program.Mode mode, List<Term> more) {
        List<Term> all = new ArrayList<>(roots.values());
        all.addAll(more);
        return new Program(spec.values().heap(), spec.variables(), all, coverage.size(), mode);
    }

    /**
     * A part of the next-state relation, as TLC splits it.
     *
     * @param choices the constant sets of the quantifiers around it, by their slots
     */
    public record Branch(Term successors, Map<Slot, Integer> choices) {}

    public List<Branch> branches() {
        List<Branch> branches = new ArrayList<>();
        split(behaviours.next(), UnaryOperator.identity(), Map.of(), branches);
        return branches;
    }

    /** @param around puts a part back into the named actions that it was taken from */
    private void split(Action action, UnaryOperator<Action> around, Map<Slot, Integer> choices, List<Branch> branches) {
        if (action instanceof Action.Or or) {
            or.disjuncts().forEach(part -> split(part, around, choices, branches));
        } else if (action instanceof Action.Named named) {
            UnaryOperator<Action> within =
                    part -> around.apply(new Action.Named(named.definition(), named.arguments(), part));
            split(named.body(), within, choices, branches);
        } else if (action instanceof Action.Quantifier each
                && each.isExists()
                && each.set().isConstant()
                && Values.isListed(each.set().value())) {
            Map<Slot, Integer> more = new LinkedHashMap<>(choices);
            more.put(each.slot(), each.set().value());
            split(each.body(), around, more, branches);
        } else {
            branches.add(new Branch(
                    Generator.forStates(translator, coverage).generate(around.apply(action), Term.EMIT), choices));
        }
    }

    /** Whether a root is anything but a constant that lets all pass. */
    public boolean has(Root root) {
        Term term = roots.getOrDefault(root, Term.TRUE);
        return !term.is(Values.TRUE) && !term.is(Values.small(0));
    }

    /** Whether some term of the search or of liveness reads a slot, or has a mark. */
    public boolean reads(Slot slot) {
        List<Term> all = new ArrayList<>(roots.values());
        fairness.forEach(formula -> formula.addAtoms(all));
        liveness.values().forEach(formulas -> formulas.forEach(formula -> formula.addAtoms(all)));
        return all.stream().anyMatch(term -> term.reads().has(slot));
    }

    /** Whether an evaluation can depend on earlier ones. Then each must happen once, and in TLC's order. */
    public boolean isSequential() {
        return reads(Slot.STATEFUL) || reads(Slot.RANDOM) || reads(Slot.FOREIGN);
    }

    /** The check with a number that a root has given. */
    public Check check(int value) {
        return checks.get((value >> 1) - 1);
    }

    /** The formulas of a root that checks something, for those who need more than the first violation. */
    public List<Conjunct> conjuncts(Root root) {
        return conjuncts.getOrDefault(root, List.of());
    }

    /** The variables that tell states apart; none if the root {@link Root#VIEW} does. */
    public int[] shown() {
        return shown.clone();
    }

    /** The conjuncts of each property that are more than safety. */
    public Map<String, List<Formula>> liveness() {
        return liveness;
    }

    /** The spec's temporal conjuncts, apart from its next-state relation; none if no property needs them. */
    public List<Formula> fairness() {
        return fairness;
    }

    private Meaning named(String name) {
        return spec.meaning(name, List.of());
    }

    private void addInvariant(String name) {
        Meaning invariant = named(name);
        if (!temporal.isPredicate(invariant)) {
            throw spec.configuration.error(
                    "the invariant " + name + " is not a state predicate: it has primes or temporal operators");
        }
        addInvariant(name, invariant);
    }

    private void add(Root root, Check check, Term formula) {
        checks.add(check);
        conjuncts.computeIfAbsent(root, _ -> new ArrayList<>()).add(new Conjunct(checks.size(), formula));
    }

    private void addProperty(String name) {
        Meaning property = named(name);
        if (temporal.isPredicate(property)
                && !translator.value(property, spec.step).isConstant()) {
            spec.surroundings()
                    .print(TlcMessages.warning(
                            "the PROPERTY " + name + " is only about the initial states; did you mean INVARIANT?"));
        }
        addConjuncts(name, property);
    }

    private void addConjuncts(String name, Meaning formula) {
        for (Meaning conjunct : temporal.conjuncts(formula)) {
            if (temporal.isPredicate(conjunct)) {
                add(Root.INITIAL_PROPERTIES, new Check(name, false), translator.value(conjunct, spec.afterStep));
            } else if (!temporal.isTemporal(conjunct)) {
                throw spec.configuration.error("the property " + name + " is an action; write [][A]_v for it");
            } else if (conjunct instanceof Form implication
                    && implication.name.equals("=>")
                    && isGiven(implication.argument(0))) {
                addConjuncts(name, implication.argument(1));
            } else if (conjunct instanceof Form always && always.name.equals("[]")) {
                temporal.conjuncts(always.argument(0)).forEach(part -> addAlways(name, always, part));
            } else {
                liveness.computeIfAbsent(name, _ -> new ArrayList<>()).add(temporal.formula(conjunct));
            }
        }
    }

    /**
     * Whether a premise holds in all behaviours, because it is TRUE or the spec itself. The conclusion may then be checked
     * as safety, unless the spec has a conjunct that such a check ignores.
     */
    private boolean isGiven(Meaning premise) {
        return (translator.value(premise, spec.step).is(Values.TRUE) || behaviours.isSpecification(premise))
                && new Restrictions(spec).first().isEmpty();
    }

    private void addAlways(String name, Form always, Meaning formula) {
        if (temporal.isPredicate(formula)) {
            addInvariant(name, formula);
        } else if (!temporal.isTemporal(formula)) {
            // A search leaves out stuttering steps. SANY misses an action that reaches [] as an argument.
            if (!(temporal.shape(formula) instanceof Form square && square.name.equals("$SquareAct"))) {
                throw spec.configuration.error(
                        "in the property " + name + ", an action follows []; write [][A]_v for it");
            }
            squares.add(square);
            add(Root.STEP_PROPERTIES, new Check(name, false), translator.value(formula, spec.step));
        } else if (formula instanceof Form inner && inner.name.equals("[]")) {
            addConjuncts(name, inner);
        } else {
            liveness.computeIfAbsent(name, _ -> new ArrayList<>()).add(temporal.formula(always.with("[]", formula)));
        }
    }

    private Term predicate(Meaning formula) {
        return new Predicates(translator, spec.afterStep).of(formula);
    }

    private void addInvariant(String name, Meaning formula) {
        invariants.add(formula);
        add(Root.INVARIANTS, new Check(name, true), predicate(formula));
    }

    private void tryFirst(Root root, Term allHold) {
        if (has(root)) {
            roots.compute(root, (_, each) -> Term.ifThenElse(allHold, translator.number(0), each, Place.NOWHERE));
        }
    }

    private Term firstViolated(List<Conjunct> all) {
        Term rest = translator.number(0);
        for (Conjunct each : all.reversed()) {
            rest = Term.ifThenElse(each.formula, rest, translator.number(each.check), each.formula.place());
        }
        return rest;
    }

    private void addView(String name) {
        List<Term> items = new ArrayList<>();
        for (Meaning item : Operators.items(translator, named(name), spec.afterStep)) {
            items.add(translator.value(item, spec.afterStep));
        }
        List<Slot> next = translator.variables.next();
        if (items.stream().allMatch(item -> item.isLeaf() && item.reads().areAll(next::contains))) {
            shown = Arrays.stream(shown)
                    .filter(i -> items.stream().anyMatch(item -> item.reads().has(next.get(i))))
                    .toArray();
        } else {
            shown = new int[0];
            roots.put(Root.VIEW, translator.tuple(items, Place.NOWHERE));
        }
    }
}
