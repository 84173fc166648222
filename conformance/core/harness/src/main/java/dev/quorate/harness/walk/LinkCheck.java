package dev.quorate.harness.walk;

import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.SpecError;
import dev.quorate.harness.evaluation.State;
import dev.quorate.harness.walk.WalkSpec.Answer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The work of {@link RulesLink#follow}. */
final class LinkCheck {
    private LinkCheck() {}

    static Answer follow(Evaluator spec, Trace trace) {
        Translation model = spec.translate(Translation::new);
        Evaluator.Relation see = spec.relation("See", 2);
        Evaluator.Relation settle = spec.relation(model.behaviours().next());
        SafetyChecks checks = new SafetyChecks(spec, model);
        State now = spec.states(model.behaviours().init()).get(0);
        for (Trace.State logged : trace.states()) {
            Value event = logged.event().orElse(Value.record(Map.of("type", Value.of("Init"))));
            try {
                List<State> next = see.successors(now, Value.record(logged.values()), event);
                if (next.isEmpty()) {
                    Failure error = Failure.error("the link to the rules cannot see this step");
                    return new Answer(Status.UNDECIDED, List.of(), Optional.of(error.event(event)));
                }
                while (!next.isEmpty()) {
                    now = next.get(0);
                    spec.keepOnly(List.of(now));
                    next = settle.successors(now);
                }
                List<String> violated = checks.violated(now, now);
                if (!violated.isEmpty()) {
                    return new Answer(
                            Status.FAILED,
                            violated,
                            Optional.of(Failure.of(why(spec.value(now, "todo"))).event(event)));
                }
            } catch (SpecError e) {
                Failure error =
                        Failure.error("cannot evaluate the link to the rules").event(event);
                return new Answer(Status.UNDECIDED, List.of(), Optional.of(e.describe(error)));
            }
        }
        return new Answer(Status.OK, List.of(), Optional.empty());
    }

    private static String why(Value todo) {
        Value refused = todo.asMappings().get(Value.of(1));
        return refused == null ? "the rules lead to another state" : "the rules do not allow " + refused;
    }
}
