package dev.quorate.prover.logic;

import dev.quorate.prover.logic.InstanceSearch.Instance;
import dev.quorate.prover.logic.Term.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tries to show that some formulas contradict each other. z3 gets no quantifiers: each "exists" gets a new constant, and
 * each "for all" a name that implies some of its instances. While z3 finds a model, it gets instances that this model
 * breaks.
 *
 * <p>If the formulas have a model, so has all that z3 gets, whichever instances are picked. So a contradiction rests on
 * this class, and not on {@link Candidate} or {@link InstanceSearch}.
 */
final class Refutation {

    private final Z3 z3;
    private final List<Term> facts = new ArrayList<>();
    private final Set<Symbol> symbols = new HashSet<>();
    private final Map<Term, Term> grounded = new HashMap<>();
    private final Map<Term, Term> switches = new HashMap<>();
    private final Map<Object, Term> sets = new HashMap<>();
    private final Map<Object, Sort> sortsOfSets = new LinkedHashMap<>();
    private final Set<Object> counted = new HashSet<>();
    private final Map<Term, Universal> universals = new HashMap<>();
    private final Map<Term, Integer> costs = new HashMap<>();

    Refutation(Z3 z3) {
        this.z3 = z3;
    }

    /** Adds a formula, and the axioms of its symbols. */
    void assume(Term formula) {
        addAxioms(formula);
        state(ground(formula, 0));
    }

    private void addAxioms(Term term) {
        if (term.kind() == Kind.APPLICATION && symbols.add(term.symbol())) {
            term.symbol().axioms().forEach(this::assume);
        } else if (term.kind() == Kind.SIZE && counted.add(term.function())) {
            Counting.axioms(term.operand(0).sort()).forEach(this::assume);
        } else if (term.isQuantifier() && term.operand(0).sort().element().isPresent()) {
            sortsOfSets.put(term.operand(0).sort().key(), term.operand(0).sort());
        }
        term.operands().forEach(this::addAxioms);
    }

    private void state(Term fact) {
        facts.add(fact);
        z3.add(fact);
    }

    /** Whether a contradiction is found within a limit on the work of looking for instances. */
    boolean succeeds(long limit) {
        long work = 0;
        boolean hasNeighbours = false;
        while (work < limit) {
            Z3.Answer answer = z3.check();
            if (answer != Z3.Answer.SATISFIABLE) {
                return answer == Z3.Answer.UNSATISFIABLE;
            }
            Candidate candidate = new Candidate(z3, facts, universals, this::cost);
            List<Instance> broken = new InstanceSearch(candidate, limit - work).next();
            if (broken.isEmpty() && hasNeighbours) {
                return false;
            } else if (broken.isEmpty()) {
                hasNeighbours = true;
                addNeighbours(candidate);
            }
            broken.forEach(this::add);
            work += candidate.work();
        }
        return false;
    }

    /** When the terms that occur are used up, a witness may still be the next number, or a very small set. */
    private void addNeighbours(Candidate candidate) {
        for (Term number : candidate.terms(Sort.INT)) {
            mention(number.plus(Term.of(1)));
            mention(number.minus(Term.of(1)));
        }
        for (Sort sort : sortsOfSets.values()) {
            Term variable = Symbol.variable(sort.element().orElseThrow());
            mention(Term.FALSE.setOf(variable));
            candidate
                    .terms(variable.sort())
                    .forEach(one -> mention(variable.isEqualTo(one).setOf(variable)));
        }
    }

    private void mention(Term term) {
        state(Symbol.variable(term.sort()).isEqualTo(exact(term, 0)));
    }

    private void add(Instance instance) {
        Universal universal = instance.universal();
        Term ground = ground(instantiated(universal.formula(), instance.values()), instance.cost() + 1);
        universal.instances().add(ground);
        z3.add(universal.name().implies(ground));
    }

    /** A formula that another one implies: it has values for the variables of "for all", also below "or". */
    private static Term instantiated(Term formula, Map<Term, Term> values) {
        if (formula.kind() == Kind.FORALL && values.containsKey(formula.operand(0))) {
            return instantiated(formula.instance(values.get(formula.operand(0))), values);
        }
        return formula.kind() == Kind.OR ? formula.map(each -> instantiated(each, values)) : formula;
    }

    /**
     * A formula without quantifiers that holds wherever this one does, given fitting values of its new constants.
     *
     * @param cost that of the new constants
     */
    private Term ground(Term formula, int cost) {
        if (formula.isGround()) {
            return formula;
        } else if (!grounded.containsKey(formula)) {
            grounded.put(
                    formula,
                    switch (formula.kind()) {
                        case AND, OR -> formula.map(each -> ground(each, cost));
                        case EXISTS -> {
                            Term witness = Symbol.variable(formula.operand(0).sort());
                            costs.put(witness, cost);
                            yield ground(formula.instance(witness), cost);
                        }
                        case FORALL ->
                            Term.and(formula.conjuncts().stream()
                                    .map(each -> each.kind() == Kind.FORALL ? name(each) : ground(each, cost))
                                    .toList());
                        default -> exact(formula, cost);
                    });
        }
        return grounded.get(formula);
    }

    private Term name(Term formula) {
        Term name = Symbol.variable(Sort.BOOL);
        Set<Term> terms = new LinkedHashSet<>();
        isClosed(formula, new ArrayList<>(), terms);
        universals.put(name, new Universal(name, formula, terms, new ArrayList<>(), new HashSet<>()));
        return name;
    }

    /** Whether a term has no quantifier and no bound variable. Collects such parts, unless they are formulas. */
    private static boolean isClosed(Term term, List<Term> bound, Set<Term> found) {
        if (term.binds()) {
            bound.add(term.operand(0));
        }
        boolean isClosed = !term.operands().isEmpty() || !bound.contains(term);
        for (Term operand : term.operands()) {
            isClosed &= isClosed(operand, bound, found);
        }
        if (isClosed && term.sort() != Sort.BOOL) {
            found.add(term);
        }
        return isClosed;
    }

    /** A term of the same value without quantifiers. Inside a term, a quantifier may be needed as true or as false. */
    private Term exact(Term term, int cost) {
        if (term.kind() == Kind.SET_OF) {
            return named(term, cost);
        } else if (!term.isQuantifier()) {
            return term.map(each -> exact(each, cost));
        } else if (!switches.containsKey(term)) {
            Term holds = Symbol.variable(Sort.BOOL);
            switches.put(term, holds);
            state(holds.select(ground(term, cost), ground(term.not(), cost)));
        }
        return switches.get(term);
    }

    /** A constant with the elements of a set. */
    private Term named(Term set, int cost) {
        Object form = set.form();
        if (!sets.containsKey(form)) {
            Term name = Symbol.variable(set.sort());
            Term element = Symbol.variable(set.operand(0).sort());
            Term isElement = set.instance(element);
            sets.put(form, name);
            costs.put(name, cost);
            state(ground(element.isIn(name).select(isElement, isElement.not()).forAll(List.of(element)), cost));
        }
        return sets.get(form);
    }

    /** How far a term is from the formulas that were given: each instantiation and each function adds to it. */
    private int cost(Term term) {
        int cost = costs.getOrDefault(term, 0);
        for (Term operand : term.operands()) {
            cost = Math.max(cost, 1 + cost(operand));
        }
        return cost;
    }
}
