package dev.quorate.prover.logic;

import dev.quorate.conformance.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes formulas in SMT-LIB. Names are given in the order of first use, and to bound variables by their depth. So
 * formulas that differ only in their bound variables get the same text, and a query does not change when another part
 * of the proof does.
 */
final class Script {
    /** Whether the formulas come from a {@link Structure}. Then every value that is no number is written as one. */
    private final boolean isFinite;

    private final StringBuilder declarations = new StringBuilder();
    private final Map<Object, String> names = new HashMap<>();
    private final Map<Value, Integer> numbers = new HashMap<>();
    private final Deque<Term> axioms = new ArrayDeque<>();

    Script(boolean isFinite) {
        this.isFinite = isFinite;
    }

    /** The commands that assert some formulas, and the axioms of their symbols. */
    String asserting(List<Term> formulas) {
        StringBuilder assertions = new StringBuilder();
        Set<String> written = new HashSet<>();
        Deque<Term> open = new ArrayDeque<>(formulas);
        while (!open.isEmpty() || (!isFinite && !axioms.isEmpty())) {
            String text = text(open.isEmpty() ? axioms.remove() : open.remove());
            if (written.add(text)) {
                assertions.append("(assert ").append(text).append(")\n");
            }
        }
        return declarations.toString() + assertions;
    }

    String text(Term term) {
        StringBuilder text = new StringBuilder();
        write(term, new ArrayList<>(), text);
        return text.toString();
    }

    private void write(Term term, List<Term> bound, StringBuilder out) {
        if (term.kind() == Term.Kind.FORALL || term.kind() == Term.Kind.EXISTS) {
            int depth = bound.size();
            out.append('(').append(operator(term)).append(" (");
            Term body = term;
            for (; body.kind() == term.kind(); body = body.operand(1)) {
                out.append(
                        "(x%d %s)".formatted(bound.size(), sort(body.operand(0).sort())));
                bound.add(body.operand(0));
            }
            write(body, bound, out.append(") "));
            bound.subList(depth, bound.size()).clear();
            out.append(')');
        } else if (bound.contains(term)) {
            out.append('x').append(bound.lastIndexOf(term));
        } else if (term.operands().isEmpty()) {
            out.append(operator(term));
        } else {
            out.append('(').append(operator(term));
            term.operands().forEach(operand -> write(operand, bound, out.append(' ')));
            out.append(')');
        }
    }

    private String operator(Term term) {
        return switch (term.kind()) {
            case LITERAL -> literal(term);
            case APPLICATION -> function(term.symbol());
            case NOT -> "not";
            case AND -> "and";
            case OR -> "or";
            case FORALL -> "forall";
            case EXISTS -> "exists";
            case EQUAL -> "=";
            case AT_MOST -> "<=";
            case PLUS -> "+";
            case MINUS -> "-";
            case IF -> "ite";
            case MEMBER -> {
                Sort element = term.operand(0).sort();
                yield declared(List.of("member", element.key()), List.of(element, element.sets()), Sort.BOOL);
            }
        };
    }

    private String literal(Term term) {
        if (term.sort() == Sort.BOOL) {
            return term.isTrue() ? "true" : "false";
        } else if (term.sort() == Sort.INT) {
            return term.number() < 0 ? "(- " + -term.number() + ")" : Long.toString(term.number());
        }
        return numbers.computeIfAbsent(term.value(), any -> numbers.size()).toString();
    }

    private String function(Symbol symbol) {
        if (!names.containsKey(symbol)) {
            axioms.addAll(symbol.axioms());
        }
        return declared(symbol, symbol.parameters(), symbol.result());
    }

    private String declared(Object key, List<Sort> parameters, Sort result) {
        if (!names.containsKey(key)) {
            String signature =
                    parameters.stream().map(this::sort).collect(Collectors.joining(" ", "(", ") ")) + sort(result);
            names.put(key, "f" + names.size());
            declarations.append("(declare-fun %s %s)\n".formatted(names.get(key), signature));
        }
        return names.get(key);
    }

    /** A string is written as a number of its own, since formulas only compare strings. */
    private String sort(Sort sort) {
        if (sort == Sort.BOOL) {
            return "Bool";
        } else if (isFinite || sort == Sort.INT || sort == Sort.STRING) {
            return "Int";
        } else if (!names.containsKey(sort.key())) {
            names.put(sort.key(), "S" + names.size());
            declarations.append("(declare-sort %s 0)\n".formatted(names.get(sort.key())));
        }
        return names.get(sort.key());
    }
}
