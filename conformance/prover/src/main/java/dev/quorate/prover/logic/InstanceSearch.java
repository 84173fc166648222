package dev.quorate.prover.logic;

import dev.quorate.prover.logic.Candidate.Element;
import dev.quorate.prover.logic.Term.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the cheapest instances of "for all" that are not true in a candidate model. An instance costs as much as its
 * terms together, and one more if it brings new terms.
 *
 * <p>Only terms that occur are tried, so the search is not led astray by ever new numbers, as z3's own methods are on
 * our formulas. After A. Reynolds, H. Barbosa and P. Fontaine, "Revisiting Enumerative Instantiation" (TACAS 2018).
 */
final class InstanceSearch {
    /** More instances of one formula at a time mostly say the same, and slow down all later rounds. */
    private static final int AT_A_TIME = 3;

    /** What an instance costs more if the candidate has a witness for it already. */
    private static final int WITNESSED = 3;

    /** Values for the variables of a formula. */
    record Instance(Universal universal, Map<Term, Term> values, int cost) {}

    private final Candidate candidate;
    private final long limit;
    private final List<Instance> found = new ArrayList<>();
    private final Map<Term, Term> values = new LinkedHashMap<>();
    private int mostCost;
    private int mostFound;
    private boolean hasDearer;

    /** A search that gives up at a limit on the candidate's work. */
    InstanceSearch(Candidate candidate, long limit) {
        this.candidate = candidate;
        this.limit = limit;
    }

    /** Returns new instances. The list is empty if all were returned before, or if the limit is reached. */
    List<Instance> next() {
        List<Universal> open = candidate.universals();
        for (mostCost = 0; found.isEmpty() && !open.isEmpty() && candidate.work() < limit; mostCost++) {
            List<Universal> dearer = new ArrayList<>();
            for (Universal universal : open) {
                hasDearer = false;
                mostFound = found.size() + AT_A_TIME;
                search(universal, List.of(universal.formula()), 0, 0);
                if (hasDearer) {
                    dearer.add(universal);
                }
            }
            open = dearer;
        }
        return found;
    }

    /** Looks for values with which no part of a disjunction is true. The parts with quantifiers come last. */
    private void search(Universal universal, List<Term> parts, int cost, int surcharge) {
        List<Term> quantified = new ArrayList<>();
        int extra = surcharge;
        for (Term part : parts) {
            if (part.uses(Kind.FORALL) || part.uses(Kind.EXISTS)) {
                quantified.add(part);
                extra = part.kind() == Kind.FORALL || !part.uses(Kind.EXISTS) ? extra : 1;
            } else {
                long value = candidate.value(part);
                if (value == Candidate.TRUE) {
                    return;
                }
                extra = value == Candidate.UNKNOWN ? 1 : extra;
            }
        }
        if (cost + extra > mostCost) {
            hasDearer = true;
            return;
        }
        Term next = null;
        for (Term part : quantified) {
            next = next == null && part.kind() == Kind.FORALL ? part : next;
        }
        if (next != null) {
            quantified.remove(next);
            branch(universal, next, quantified, cost, extra);
        } else if (!universal.tried().contains(List.copyOf(values.values())) && isWanted(quantified, cost)) {
            universal.tried().add(List.copyOf(values.values()));
            found.add(new Instance(universal, Map.copyOf(values), cost));
        }
    }

    /**
     * An instance that is true only by a witness must be made some time, too. For example, every candidate has a latest
     * vote, because it is finite. But until that vote has a name, z3 can always add a later one.
     */
    private boolean isWanted(List<Term> quantified, int cost) {
        boolean isWitnessed = false;
        for (Term part : quantified) {
            if (candidate.value(part) == Candidate.TRUE) {
                if (!part.uses(Kind.EXISTS) || !part.uses(Kind.FORALL)) {
                    return false;
                }
                isWitnessed = true;
            }
        }
        hasDearer |= isWitnessed;
        return !isWitnessed || cost + WITNESSED <= mostCost;
    }

    private void branch(Universal universal, Term formula, List<Term> others, int cost, int surcharge) {
        Term variable = formula.operand(0);
        Term body = formula.operand(1);
        others.addAll(body.kind() == Kind.OR ? body.operands() : List.of(body));
        Element outer = candidate.assign(variable, null);
        for (Element element : candidate.range(variable.sort())) {
            if (cost + element.cost() + surcharge > mostCost) {
                hasDearer = true;
                break;
            } else if (found.size() < mostFound && candidate.work() < limit) {
                candidate.assign(variable, element);
                values.put(variable, element.term());
                search(universal, others, cost + element.cost(), surcharge);
            }
        }
        values.remove(variable);
        candidate.assign(variable, outer);
    }
}
