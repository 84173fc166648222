package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.spec.Behaviour;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Takes the formulas of a spec apart into claims. Hints and reports refer to a claim by its name. */
record Claims(Spec spec) {
    /** The body of a definition, which must exist. */
    Expr required(String name) {
        return spec.definition(name)
                .orElseThrow(() -> new BadInputException(
                        spec.name() + ".tla: the module must define " + name + ", without parameters"));
    }

    /** The conjuncts of some definitions, by name. Unnamed conjuncts take the name of their definition. */
    Map<String, Expr> of(List<String> definitions) {
        Map<String, Expr> claims = new LinkedHashMap<>();
        for (String whole : new LinkedHashSet<>(definitions)) {
            String instance = whole.substring(0, whole.lastIndexOf('!') + 1);
            Expr body = required(whole);
            // An initial predicate must stay with its temporal formula, or it would be claimed for all states.
            boolean isOne =
                    Behaviour.isTemporal(body) && !body.conjuncts().stream().allMatch(Behaviour::isTemporal);
            for (Expr part : isOne ? List.of(body) : body.conjuncts()) {
                claims.merge(
                        isNamed(instance, part) ? instance + part.name() : whole,
                        part,
                        (one, other) -> both(one, other, body.place()));
            }
        }
        return claims;
    }

    /** Beside a temporal formula, a claim about all states would be taken for one about the first. */
    private static Expr both(Expr one, Expr other, String place) {
        if (Behaviour.isTemporal(one) != Behaviour.isTemporal(other)) {
            throw new Refusal("two different claims have the same name").at(place);
        }
        return Expr.and(List.of(one, other), place);
    }

    /** A LET or a LOCAL may use the name of a definition for another formula. So the formulas must agree, too. */
    private boolean isNamed(String instance, Expr part) {
        return part.is(Operator.DEFINITION)
                && spec.definition(instance + part.name())
                        .filter(body -> areAlike(body, part.operand(0), new HashMap<>()))
                        .isPresent();
    }

    /** The map pairs the parts that were compared, and so also the bound names. */
    private static boolean areAlike(Expr one, Expr other, Map<Expr, Expr> seen) {
        Expr before = seen.putIfAbsent(one, other);
        if (before != null && (before.equals(other) || one.is(Operator.BOUND))) {
            return before.equals(other);
        }
        return one.is(other.operator())
                && one.value().equals(other.value())
                && one.operands().size() == other.operands().size()
                && IntStream.range(0, one.operands().size())
                        .allMatch(i -> areAlike(one.operand(i), other.operand(i), seen));
    }

    /** The claims that the hint for a claim or a variable names, in whichever layer. */
    Optional<Set<String>> hint(String name) {
        String hint = name.replace("!", "") + "By";
        return spec.definition(hint)
                .map(any -> of(List.of(hint)).keySet().stream()
                        .map(Expr::withoutInstance)
                        .collect(Collectors.toSet()));
    }

    /** The definitions of a name in the layers below, the lowest first. */
    List<String> inherited(String name) {
        List<String> all = new ArrayList<>();
        for (String layer = "Base!";
                spec.base().isPresent() && spec.definition(layer + "Inductive").isPresent();
                layer += "Base!") {
            all.add(0, layer + name);
        }
        return all.stream().filter(each -> spec.definition(each).isPresent()).toList();
    }
}
