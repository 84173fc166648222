package dev.quorate.harness.walk;

import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.SpecError;
import dev.quorate.harness.evaluation.State;
import dev.quorate.harness.validation.Validation;
import dev.quorate.harness.walk.WalkSpec.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The work of {@link WalkSpec#follow}. */
final class WalkCheck {
    private WalkCheck() {}

    static Answer follow(Evaluator spec, Trace trace) {
        if (!spec.assumptionsHold()) {
            return failed(List.of(), Failure.of("the constants of the walk break an ASSUME of the spec"));
        }
        Translation model = spec.translate(Translation::new);
        Evaluator.Relation take = spec.relation("Take", 1);
        SafetyChecks checks = new SafetyChecks(spec, model);
        State now = spec.states(model.behaviours().init()).get(0);
        for (Trace.State logged : trace.states()) {
            Value event = logged.event().orElse(Value.record(Map.of("type", Value.of("Init"))));
            try {
                List<State> next = logged.event().isEmpty() ? List.of(now) : take.successors(now, event);
                if (next.isEmpty()) {
                    return failed(List.of(), Failure.of(Validation.DISABLED).event(event));
                }
                // In these specs, an event has only one outcome.
                State after = next.get(0);
                List<String> differences = differences(spec, after, logged);
                if (!differences.isEmpty()) {
                    return failed(
                            List.of(),
                            Failure.of("the code does not do what the spec does")
                                    .event(event)
                                    .differs(differences));
                }
                List<String> violated = checks.violated(now, after);
                if (!violated.isEmpty()) {
                    return failed(
                            violated,
                            Failure.of(String.join(", ", violated) + ", in the spec")
                                    .event(event));
                }
                now = after;
                spec.keepOnly(List.of(now));
            } catch (SpecError e) {
                Failure error = Failure.error("cannot evaluate the spec").event(event);
                return new Answer(Status.UNDECIDED, List.of(), Optional.of(e.describe(error)));
            }
        }
        return new Answer(Status.OK, List.of(), Optional.empty());
    }

    private static List<String> differences(Evaluator spec, State state, Trace.State logged) {
        List<String> differences = new ArrayList<>();
        logged.values()
                .forEach((name, value) -> differences.addAll(
                        Differences.between(name, spec.value(state, name), value, "the spec", "the code")));
        return differences;
    }

    private static Answer failed(List<String> violated, Failure failure) {
        return new Answer(Status.FAILED, violated, Optional.of(failure));
    }
}
