package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.validation.Validation;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.WalkSpec.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The work of {@link WalkSpec#follow}, in a copy of TLC. */
final class WalkCheck implements Function<WalkSpec.Job, Answer> {
    @Override
    public Answer apply(WalkSpec.Job job) {
        SpecEvaluator spec =
                GeneratedModule.read("Followed", "EXTENDS " + job.module(), job.configuration(), job.library());
        if (!spec.assumptionsHold()) {
            return failed(List.of(), Failure.of("the constants of the walk break an ASSUME of the spec"));
        }
        GraphState now = spec.initialStates().get(0);
        for (Trace.State logged : job.trace().states()) {
            Value event = logged.event().orElse(Value.record(Map.of("type", Value.of("Init"))));
            try {
                List<GraphState> next = logged.event().isEmpty()
                        ? List.of(now)
                        : spec.definition("Take").successors(now, List.of(TlcMaker.of(event)));
                if (next.isEmpty()) {
                    return failed(List.of(), Failure.of(Validation.DISABLED).event(event));
                }
                // In these specs, an event has only one outcome.
                GraphState after = spec.settled(now, next.get(0));
                List<String> differences = differences(after, logged);
                if (!differences.isEmpty()) {
                    return failed(
                            List.of(),
                            Failure.of("the code does not do what the spec does")
                                    .event(event)
                                    .differs(differences));
                }
                List<String> violated = spec.violated(now, after);
                if (!violated.isEmpty()) {
                    return failed(
                            violated,
                            Failure.of(String.join(", ", violated) + ", in the spec")
                                    .event(event));
                }
                now = after;
            } catch (RuntimeException e) {
                return new Answer(
                        Status.UNDECIDED,
                        List.of(),
                        Optional.of(Failure.error("TLC cannot evaluate the spec")
                                .event(event)
                                .quote(String.valueOf(e.getMessage()))));
            }
        }
        return new Answer(Status.OK, List.of(), Optional.empty());
    }

    private static List<String> differences(GraphState state, Trace.State logged) {
        List<String> differences = new ArrayList<>();
        logged.values()
                .forEach((name, value) -> differences.addAll(Differences.between(
                        name,
                        TlcValues.toValue(new GraphState.Variable(name).of(state)),
                        value,
                        "the spec",
                        "the code")));
        return differences;
    }

    private static Answer failed(List<String> violated, Failure failure) {
        return new Answer(Status.FAILED, violated, Optional.of(failure));
    }
}
