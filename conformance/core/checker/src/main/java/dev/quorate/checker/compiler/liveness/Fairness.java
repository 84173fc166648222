package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.liveness.Formula.Always;
import dev.quorate.checker.compiler.liveness.Formula.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * If a cycle has a step with the request, it has one with the response. WF, SF, {@code []<>P} and {@code <>[]P} have
 * this form. They need no {@link Tableau}, whose size would double with each of them.
 */
record Fairness(Formula request, Formula response) {
    /** Empty if a formula does not have this form. */
    static Optional<Fairness> of(Formula formula) {
        List<Formula> requests = new ArrayList<>();
        List<Formula> responses = new ArrayList<>();
        for (Formula part : formula.disjuncts()) {
            if (part instanceof Always(Eventually(Formula often)) && !often.isTemporal()) {
                responses.add(often);
            } else if (part instanceof Eventually(Always(Formula lasting))
                    && !lasting.isTemporal()
                    && requests.isEmpty()) {
                requests.add(lasting.negated());
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(new Fairness(Formula.and(requests), Formula.or(responses)));
    }
}
