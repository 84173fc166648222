package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.prover.Obligation.Kind;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.translation.Definedness;
import dev.quorate.prover.translation.Scope;
import dev.quorate.prover.translation.Signature;
import dev.quorate.prover.translation.Steps;
import dev.quorate.prover.translation.Steps.Step;
import dev.quorate.prover.translation.Symbolic;
import dev.quorate.prover.translation.Translator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The obligations of a proof by induction. Together they show that {@code Safety} holds in every state that
 * {@code Init} and {@code Next} reach, for all constants that satisfy the ASSUMEs:
 *
 * <ol>
 *   <li>Each ASSUME, each conjunct of {@code Inductive}, and each action has a meaning, given those before it.
 *   <li>Each of the {@code Lemmas} follows from {@code Inductive} and the lemmas before it.
 *   <li>{@code Init} implies {@code Inductive}, and each step keeps it.
 *   <li>{@code Inductive} implies {@code Safety}.
 * </ol>
 */
final class Proof {
    /** The limit on the solver's work for showing that a variable is unchanged. */
    private static final long PLAIN = 50_000;

    private final Spec spec;
    private final Translator translator;
    private final Definedness definedness;
    private final List<Term> assumptions = new ArrayList<>();
    private final Map<String, Expr> invariant;
    private final Map<String, Expr> safety;
    private final Map<String, Symbolic> state;

    /** What is known so far about the state, by name. The first entry has the types. */
    private final Map<String, List<Term>> known = new LinkedHashMap<>();

    private final List<Obligation> obligations = new ArrayList<>();
    private final Map<String, List<Step>> actions = new LinkedHashMap<>();

    /**
     * Translates a proof module.
     *
     * @throws BadInputException if it lacks a definition, or is outside the part of TLA+ that the prover knows
     */
    Proof(Spec spec, Translator translator) {
        this.spec = spec;
        this.translator = translator;
        definedness = new Definedness(translator);
        invariant = claims("Inductive", required("Inductive"));
        safety = claims("Safety", required("Safety"));
        assume();
        state = declare(invariant.values().iterator().next());
        addSteps("Init", Map.of(), Kind.INITIAL);
        Scope scope = new Scope(state);
        invariant.forEach((name, claim) -> {
            add(Kind.DEFINED, name, definedness.of(claim, scope));
            known.put(name, translator.formula(claim, scope).conjuncts());
        });
        spec.definition("Lemmas").ifPresent(lemmas -> claims("Lemmas", lemmas).forEach(this::derive));
        addSteps("Next", state, Kind.KEPT);
        safety.forEach(this::derive);
        spec.definition("Spec").ifPresent(this::checkSpec);
    }

    /** A reader takes "proved" for a statement about Spec. So Spec may allow no more than Init and Next do. */
    private void checkSpec(Expr whole) {
        List<Expr> parts = whole.conjuncts();
        if (parts.stream().noneMatch(part -> is(part, "Init")) || parts.stream().noneMatch(this::isAlwaysNext)) {
            throw new Refusal("the proof is about Init and Next, so Spec must have the conjuncts Init and"
                            + " [][Next]_vars, with all variables")
                    .at(whole.place());
        }
    }

    private boolean isAlwaysNext(Expr part) {
        if (!part.is(Operator.ALWAYS) || !part.operand(0).is(Operator.STUTTERING)) {
            return false;
        }
        Expr step = part.operand(0);
        return is(step.operand(0), "Next")
                && variablesOf(step.operand(1)).toList().containsAll(spec.variables());
    }

    private static Stream<String> variablesOf(Expr subscript) {
        Expr body = subscript.body();
        return body.is(Operator.TUPLE)
                ? body.operands().stream().flatMap(Proof::variablesOf)
                : Stream.of(body).filter(each -> each.is(Operator.VARIABLE)).map(Expr::name);
    }

    private boolean is(Expr formula, String name) {
        return isNamed(formula) && formula.name().equals(name);
    }

    private Expr required(String name) {
        return spec.definition(name)
                .orElseThrow(() -> new BadInputException(spec.name() + ".tla: the module must define " + name));
    }

    /** Hints and reports refer to claims by name. */
    private Map<String, Expr> claims(String list, Expr conjunction) {
        Map<String, Expr> claims = new LinkedHashMap<>();
        for (Expr claim : conjunction.conjuncts()) {
            if (!isNamed(claim)) {
                throw new Refusal("each conjunct of " + list + " must be the name of a definition without parameters")
                        .at(claim.place());
            }
            claims.put(claim.name(), claim);
        }
        return claims;
    }

    /** A LET may use the name of a later definition for another formula. So the places must agree, too. */
    private boolean isNamed(Expr claim) {
        return claim.is(Operator.DEFINITION)
                && spec.definition(claim.name())
                        .filter(body -> body.place().equals(claim.operand(0).place()))
                        .isPresent();
    }

    private void assume() {
        List<Expr> all = spec.assumptions().stream()
                .flatMap(each -> each.formula().body().conjuncts().stream())
                .toList();
        all.forEach(signature()::declareConstant);
        Scope scope = new Scope(Map.of());
        for (Expr assumption : all) {
            add(Kind.DEFINED, "the ASSUME at " + assumption.place(), definedness.of(assumption, scope));
            assumptions.addAll(translator.formula(assumption, scope).conjuncts());
        }
    }

    private Map<String, Symbolic> declare(Expr types) {
        signature().declareVariables(types);
        Map<String, Symbolic> declared = signature().state();
        for (String variable : spec.variables()) {
            if (!declared.containsKey(variable)) {
                throw new Refusal(
                                "%s, the first conjunct of Inductive, must give the type of %s: %<s \\in S, or %<s \\subseteq S"
                                        .formatted(types.name(), variable))
                        .at(types.place());
            }
        }
        return declared;
    }

    private void derive(String name, Expr claim) {
        Scope scope = new Scope(state);
        add(
                Kind.IMPLIED,
                name,
                translator.extrema().inGoal(() -> definedness.of(claim, scope).and(translator.formula(claim, scope))));
        known.put(name, translator.formula(claim, new Scope(state)).conjuncts());
    }

    private void addSteps(String name, Map<String, Symbolic> before, Kind kind) {
        Steps steps = new Steps(translator, name, required(name), before, spec.variables());
        steps.definedness().forEach((action, goal) -> add(Kind.DEFINED, action, goal));
        for (Step step : steps.all()) {
            Scope after = new Scope(framed(step, before));
            invariant.forEach((claim, formula) ->
                    obligations.add(obligation(kind, claim, Optional.of(step), translator.formula(formula, after))));
        }
        steps.actions().forEach(action -> actions.put(action, new ArrayList<>()));
        steps.all().forEach(step -> actions.get(step.action()).add(step));
    }

    /**
     * The state after a step. Where the hint {@code <variable>By} shows that a variable keeps its value, although the
     * step computes it again, it is the old value itself. Then what the invariant says of it needs no proof.
     */
    private Map<String, Symbolic> framed(Step step, Map<String, Symbolic> before) {
        Map<String, Symbolic> after = new TreeMap<>(step.next());
        before.forEach((variable, old) -> {
            if (spec.definition(variable + "By").isPresent()
                    && isPlain(variable, step, after.get(variable).isEqualTo(old))) {
                after.put(variable, old);
            }
        });
        return after;
    }

    private boolean isPlain(String variable, Step step, Term isUnchanged) {
        List<Term> facts = obligation(Kind.KEPT, variable, Optional.of(step), isUnchanged)
                .facts()
                .get(0);
        return isUnchanged.isTrue() || new Solver(0).proves(facts, isUnchanged, PLAIN);
    }

    private void add(Kind kind, String claim, Term goal) {
        obligations.add(obligation(kind, claim, Optional.empty(), goal));
    }

    /** If there is a hint {@code <claim>By}, the solver first gets only what it names, the types, and the claim itself. */
    private Obligation obligation(Kind kind, String claim, Optional<Step> step, Term goal) {
        List<String> few = Stream.concat(known.keySet().stream().limit(1), Stream.of(claim))
                .toList();
        List<List<String>> choices = new ArrayList<>();
        spec.definition(claim + "By")
                .map(hint -> Stream.concat(few.stream(), claims(claim + "By", hint).keySet().stream())
                        .toList())
                .ifPresent(choices::add);
        choices.add(List.copyOf(known.keySet()));
        List<List<Term>> facts =
                choices.stream().map(names -> facts(names, step)).distinct().toList();
        return new Obligation(kind, claim, List.copyOf(known.keySet()), step, facts, goal);
    }

    private List<Term> facts(List<String> names, Optional<Step> step) {
        List<Term> facts = new ArrayList<>(assumptions);
        known.forEach((name, conjuncts) -> facts.addAll(names.contains(name) ? conjuncts : List.of()));
        step.ifPresent(taken -> facts.addAll(taken.guard().conjuncts()));
        return facts;
    }

    List<Obligation> obligations() {
        return obligations;
    }

    /** The steps of Init and of each action. An action that no step is left of has an empty list. */
    Map<String, List<Step>> actions() {
        return actions;
    }

    /** The ASSUMEs, and unless this is for Init, the invariant. */
    List<Term> before(String action) {
        return facts(action.equals("Init") ? List.of() : List.copyOf(invariant.keySet()), Optional.empty());
    }

    Map<String, Symbolic> state() {
        return state;
    }

    Signature signature() {
        return translator.signature();
    }

    Spec spec() {
        return spec;
    }

    /** The names of what is proved in the end. */
    List<String> theorems() {
        return List.copyOf(safety.keySet());
    }

    /** The statements about this spec that the proof uses and does not show. */
    List<String> trusted() {
        List<String> trusted = new ArrayList<>();
        spec.assumptions().forEach(assumption -> trusted.add("ASSUME " + assumption.text()));
        signature().counted().forEach(set -> trusted.add("any two majorities of " + set + " share an element"));
        if (translator.extrema().isUsed()) {
            trusted.add("a bounded set of integers that is not empty has a greatest and a least element");
        }
        return trusted;
    }
}
