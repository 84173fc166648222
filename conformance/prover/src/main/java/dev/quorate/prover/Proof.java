package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.prover.Obligation.Kind;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Behaviour;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.spec.Theorem;
import dev.quorate.prover.translation.Definedness;
import dev.quorate.prover.translation.Namesake;
import dev.quorate.prover.translation.Scope;
import dev.quorate.prover.translation.Signature;
import dev.quorate.prover.translation.Steps;
import dev.quorate.prover.translation.Steps.Step;
import dev.quorate.prover.translation.Symbolic;
import dev.quorate.prover.translation.Translator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The obligations of a proof by induction. Together they show a {@link Theorem}, for all constants that satisfy the ASSUMEs:
 *
 * <ol>
 *   <li>Each ASSUME, each invariant, and each action has a meaning, given those before it.
 *   <li>Each lemma follows from the invariants and the lemmas before it.
 *   <li>The invariants hold in the initial states, and each step keeps them.
 *   <li>They imply the consequences.
 *   <li>A layer satisfies the ASSUMEs and the {@code Spec} of its base. So, by the same induction, it may use all that the base has proved about a state.
 * </ol>
 */
final class Proof {
    private static final String BASE = "Base!Spec";

    private final Spec spec;
    private final Theorem theorem;
    private final Claims claims;
    private final Translator translator;
    private final Definedness definedness;
    private final List<Term> assumptions = new ArrayList<>();
    private final List<String> unused = new ArrayList<>();
    private final Map<String, Expr> invariants = new LinkedHashMap<>();
    private final Map<String, Symbolic> state;

    /** What is known so far about the state, by name. */
    private final Map<String, List<Term>> known = new LinkedHashMap<>();

    /** Those of these names that give types. */
    private final Set<String> types = new LinkedHashSet<>();

    /** Those that are invariants, also of a lower layer. */
    private final List<String> given = new ArrayList<>();

    private final List<Obligation> obligations = new ArrayList<>();
    private final Steps init;
    private final Steps next;

    /**
     * Translates a theorem.
     *
     * @throws BadInputException if a definition is missing, or is outside the part of TLA+ that the prover knows
     */
    Proof(Spec spec, Theorem theorem, Translator translator) {
        this.spec = spec;
        this.theorem = theorem;
        this.translator = translator;
        claims = new Claims(spec);
        definedness = new Definedness(translator, false);
        Map<String, Expr> consequences = claims.of(theorem.consequences());
        List<Map.Entry<String, Behaviour>> behaviours = behaviours(consequences);
        assume();
        state = declare();
        init = steps("Init", initialPredicate(), Map.of());
        addSteps(init, Map.of(), behaviours);
        knowInvariants();
        claims.of(theorem.lemmas()).forEach(this::derive);
        boolean isSpecification = Behaviour.isTemporal(claims.required(theorem.next()));
        next = steps(isSpecification ? "Next" : theorem.next(), action(), state);
        addSteps(next, state, behaviours);
        consequences.values().removeIf(Behaviour::isTemporal);
        consequences.forEach(this::derive);
    }

    private Expr initialPredicate() {
        Expr whole = claims.required(theorem.init());
        return Expr.and(Behaviour.of(whole).initial(), whole.place());
    }

    /** The next-state relation. Ignoring the other conjuncts of a specification is sound: they only restrict it. */
    private Expr action() {
        Expr whole = claims.required(theorem.next());
        return !Behaviour.isTemporal(whole)
                ? whole
                : Behaviour.of(whole)
                        .next(spec.variables())
                        .orElseThrow(() -> new Refusal(
                                        theorem.next() + " must have a conjunct [][Next]_vars, with all variables")
                                .at(whole.place()));
    }

    /** Whether the specification allows every step that the proof looks at. */
    boolean isCanonical() {
        return Stream.of(theorem.init(), theorem.next())
                .allMatch(name -> Behaviour.of(claims.required(name)).isCanonical());
    }

    private List<Map.Entry<String, Behaviour>> behaviours(Map<String, Expr> consequences) {
        Map<String, Expr> all = new LinkedHashMap<>(consequences);
        all.values().removeIf(claim -> !Behaviour.isTemporal(claim));
        if (spec.base().isPresent() && all.put(BASE, claims.required(BASE)) != null) {
            throw new Refusal("no claim may be called " + BASE + ", which is shown anyway")
                    .at(consequences.get(BASE).place());
        }
        return all.entrySet().stream()
                .map(claim -> {
                    Behaviour parts = Behaviour.of(claim.getValue());
                    if (!parts.others().isEmpty()) {
                        throw new Refusal("of temporal formulas, the prover knows only Init /\\ [][A]_v")
                                .at(parts.others().get(0).place());
                    }
                    return Map.entry(claim.getKey(), parts);
                })
                .toList();
    }

    private void assume() {
        List<Expr> all = spec.assumptions().stream()
                .flatMap(each -> each.formula().body().conjuncts().stream())
                .toList();
        Scope scope = new Scope(Map.of());
        Map<String, Expr> declarations = new HashMap<>();
        all.forEach(each ->
                unlessRefused(() -> signature().declareConstant(each).ifPresent(name -> declarations.put(name, each))));
        for (Expr each : typesFirst(all, declarations)) {
            // The translation relies on a type, so that must have a meaning.
            if (declarations.containsValue(each)) {
                assume(each, scope);
            } else {
                unlessRefused(() -> assume(each, scope));
            }
        }
        spec.base().ifPresent(base -> {
            base.constants()
                    .forEach(each -> add(Kind.DEFINED, "the constant at " + each.place(), definedness.of(each, scope)));
            base.assumptions().forEach(each -> add(Kind.IMPLIED, "the ASSUME at " + each.place(), isTrue(each, scope)));
        });
    }

    /** Puts off each ASSUME until the types of its constants have come. Otherwise, a type could help to show its own meaning. */
    private static List<Expr> typesFirst(List<Expr> assumptions, Map<String, Expr> types) {
        List<Expr> sorted = new ArrayList<>();
        List<Expr> waiting = new ArrayList<>(assumptions);
        while (!waiting.isEmpty()) {
            Expr ready = waiting.stream()
                    .filter(each -> constantsIn(each)
                            .map(types::get)
                            .allMatch(type -> type == null || type.equals(each) || sorted.contains(type)))
                    .findFirst()
                    .orElseThrow(() -> new Refusal("the types of some constants depend on each other")
                            .at(waiting.get(0).place()));
            waiting.remove(ready);
            sorted.add(ready);
        }
        return sorted;
    }

    private static Stream<String> constantsIn(Expr formula) {
        return formula.all(Operator.CONSTANT)
                .flatMap(constant -> Stream.concat(
                        Stream.of(constant.name()), constant.operands().stream().flatMap(Proof::constantsIn)));
    }

    private void assume(Expr assumption, Scope scope) {
        Term formula = translator.formula(assumption, scope);
        add(Kind.DEFINED, "the ASSUME at " + assumption.place(), definedness.of(assumption, scope));
        assumptions.addAll(formula.conjuncts());
    }

    /** A proof may well do without an ASSUME that is outside the subset. */
    private void unlessRefused(Runnable translation) {
        try {
            translation.run();
        } catch (Refusal e) {
            unused.add("an ASSUME, because of " + e.getMessage());
        }
    }

    /** The types come first among the invariants, because the translation of the others relies on them. */
    private Map<String, Symbolic> declare() {
        Map<String, Expr> own = claims.of(theorem.invariants());
        own.values().forEach(signature()::expect);
        for (Map<String, Expr> some : List.of(claims.of(claims.inherited("Inductive")), own)) {
            some.forEach((name, claim) -> {
                int before = signature().state().size();
                signature().declareVariables(claim);
                if (signature().state().size() > before) {
                    types.add(name);
                }
            });
        }
        types.stream().filter(own::containsKey).forEach(name -> invariants.put(name, own.get(name)));
        invariants.putAll(own);
        Map<String, Symbolic> declared = signature().state();
        for (String variable : spec.variables()) {
            if (!declared.containsKey(variable)) {
                throw new Refusal(
                                "a conjunct of the invariant must give the type of %s: %<s \\in S, or %<s \\subseteq S"
                                        .formatted(variable))
                        .at(claims.required(theorem.invariants().get(0)).place());
            }
        }
        return declared;
    }

    private void knowInvariants() {
        Scope scope = new Scope(state);
        given.addAll(claims.of(claims.inherited("Inductive")).keySet());
        for (String list : List.of("Inductive", "Lemmas", "Safety")) {
            claims.of(claims.inherited(list)).forEach((name, claim) -> know(name, translator.formula(claim, scope)));
        }
        invariants.forEach((name, claim) -> {
            add(Kind.DEFINED, name, counts(claim) ? Term.TRUE : definedness.of(claim, scope));
            // A scope caches definedness conditions, so the weaker, assumed ones need a new scope.
            Term defined = counts(claim) ? new Definedness(translator, true).of(claim, new Scope(state)) : Term.TRUE;
            know(name, defined.and(translator.formula(claim, scope)));
            given.add(name);
        });
    }

    /** Often only the induction itself shows that a set is finite. So an invariant that counts also says that it has a meaning. */
    private Term invariant(String name, Expr claim, Scope scope) {
        // The same holds for a type invariant: its DEFINED obligation covers only states that have the type.
        return counts(claim) || types.contains(name) ? isTrue(claim, scope) : translator.formula(claim, scope);
    }

    private static boolean counts(Expr claim) {
        return claim.uses(Operator.AT_MOST_ONE) || claim.uses(Operator.CARDINALITY);
    }

    private Term isTrue(Expr claim, Scope scope) {
        return definedness.of(claim, scope).and(translator.formula(claim, scope));
    }

    private void know(String name, Term fact) {
        known.putIfAbsent(name, fact.conjuncts());
    }

    private void derive(String name, Expr claim) {
        add(Kind.IMPLIED, name, translator.extrema().inGoal(() -> isTrue(claim, new Scope(state))));
        know(name, translator.formula(claim, new Scope(state)));
    }

    private Steps steps(String name, Expr formula, Map<String, Symbolic> before) {
        Steps steps = new Steps(translator, name, formula, before, spec.variables());
        steps.definedness().forEach((action, goal) -> add(Kind.DEFINED, action, goal));
        return steps;
    }

    private void addSteps(Steps steps, Map<String, Symbolic> before, List<Map.Entry<String, Behaviour>> behaviours) {
        boolean isInit = before.isEmpty();
        Kind kind = isInit ? Kind.INITIAL : Kind.KEPT;
        for (Step step : steps.all()) {
            Map<String, Symbolic> values = framed(step, before);
            Scope after = new Scope(values);
            invariants.forEach((name, claim) ->
                    obligations.add(obligation(kind, name, Optional.of(step), invariant(name, claim, after))));
            Scope scope = isInit ? after : after.inStep(before, values);
            for (Map.Entry<String, Behaviour> claim : behaviours) {
                for (Expr part :
                        isInit ? claim.getValue().initial() : claim.getValue().steps()) {
                    // The base has shown that its own steps have a meaning.
                    Term defined = claim.getKey().equals(BASE) && spec.base().isPresent()
                            ? Term.TRUE
                            : definedness.of(part, scope);
                    obligations.add(obligation(
                                    isInit ? kind : Kind.ALLOWED,
                                    claim.getKey(),
                                    Optional.of(step),
                                    defined.and(translator.formula(part, scope)))
                            .guessing(
                                    isInit ? Term.FALSE : defined.and(new Namesake(translator, step).in(part, scope))));
                }
            }
        }
    }

    /**
     * The state after a step. Where the hint {@code <variable>By} shows that a variable keeps its value, although the
     * step computes it again, it is the old value itself. Then what the invariant says of it needs no proof.
     */
    private Map<String, Symbolic> framed(Step step, Map<String, Symbolic> before) {
        Map<String, Symbolic> after = new TreeMap<>(step.next());
        before.forEach((variable, old) -> {
            if (claims.hint(variable).isPresent()
                    && isKept(variable, step, after.get(variable).isEqualTo(old))) {
                after.put(variable, old);
            }
        });
        return after;
    }

    private boolean isKept(String variable, Step step, Term isUnchanged) {
        List<Term> facts = obligation(Kind.KEPT, variable, Optional.of(step), isUnchanged)
                .facts()
                .get(0);
        return isUnchanged.isTrue() || new Solver(0).proves(facts, isUnchanged, Solver.LITTLE_WORK);
    }

    private void add(Kind kind, String claim, Term goal) {
        obligations.add(obligation(kind, claim, Optional.empty(), goal));
    }

    /** The solver first gets only the types, the claim itself, and what its hint names; without a hint, this layer's claims. */
    private Obligation obligation(Kind kind, String claim, Optional<Step> step, Term goal) {
        Set<String> few = new HashSet<>(types);
        few.add(claim);
        claims.hint(claim)
                .ifPresentOrElse(
                        names -> known.keySet().stream()
                                .filter(name -> names.contains(Expr.withoutInstance(name)))
                                .forEach(few::add),
                        () -> known.keySet().stream()
                                .filter(name -> !name.startsWith("Base!"))
                                .forEach(few::add));
        List<List<Term>> facts = Stream.of(few, known.keySet())
                .map(names -> facts(names, step))
                .distinct()
                .map(some -> withSizes(some, goal))
                .toList();
        return new Obligation(kind, claim, List.copyOf(given), step, facts, goal, Term.FALSE);
    }

    private List<Term> withSizes(List<Term> facts, Term goal) {
        return goal.counts() || facts.stream().anyMatch(Term::counts)
                ? Stream.concat(facts.stream(), signature().sizes().stream()).toList()
                : facts;
    }

    /** The ASSUMEs, some claims about the state, and the guard of a step. */
    List<Term> facts(Collection<String> names, Optional<Step> step) {
        List<Term> facts = new ArrayList<>(assumptions);
        known.forEach((name, conjuncts) -> facts.addAll(names.contains(name) ? conjuncts : List.of()));
        step.ifPresent(taken -> facts.addAll(taken.guard().conjuncts()));
        return facts;
    }

    List<Term> assumptions() {
        return assumptions;
    }

    List<Obligation> obligations() {
        return obligations;
    }

    /** Init comes first. */
    List<Action> actions() {
        List<Action> all = new ArrayList<>();
        for (Steps steps : List.of(init, next)) {
            steps.actions()
                    .forEach(name -> all.add(new Action(
                            name,
                            steps.equals(init) ? List.of() : given,
                            steps.all().stream()
                                    .filter(step -> step.action().equals(name))
                                    .toList())));
        }
        return all;
    }

    /**
     * Init, or an action.
     *
     * @param given the invariants that hold before it; none for Init
     */
    record Action(String name, List<String> given, List<Step> steps) {}

    Map<String, Symbolic> state() {
        return state;
    }

    Signature signature() {
        return translator.signature();
    }

    Spec spec() {
        return spec;
    }

    Theorem theorem() {
        return theorem;
    }

    /** The names of all claims about a state that the proof shows. */
    Set<String> claims() {
        return known.keySet();
    }

    /** The ASSUMEs that the proof does not use, each with the reason. */
    List<String> unused() {
        return unused.stream().distinct().toList();
    }

    /** The statements about this spec that the proof uses and does not show. */
    List<String> trusted() {
        List<String> trusted = new ArrayList<>();
        spec.assumptions().forEach(assumption -> trusted.add("ASSUME " + assumption.text()));
        spec.base().ifPresent(base -> trusted.add("what " + base.module() + " trusts, but for its ASSUMEs"));
        signature()
                .counted()
                .forEach(set -> trusted.add(
                        "any two majorities of " + set + " share an element, and one exists unless it is empty"));
        if (obligations.stream()
                .anyMatch(
                        each -> each.goal().counts() || each.allFacts().stream().anyMatch(Term::counts))) {
            trusted.add("six facts about the sizes of finite sets, such as that a subset is no larger");
        }
        if (translator.extrema().isUsed()) {
            trusted.add("a bounded set of integers that is not empty has a greatest and a least element");
        }
        return trusted;
    }
}
