package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.walk.RulesLink;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.WalkSpec.Answer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The work of {@link RulesLink#follow}, in a copy of TLC. */
final class LinkCheck implements Function<WalkSpec.Job, Answer> {
    @Override
    public Answer apply(WalkSpec.Job job) {
        SpecEvaluator spec =
                GeneratedModule.read("Followed", "EXTENDS " + job.module(), job.configuration(), job.library());
        GraphState now = spec.initialStates().get(0);
        for (Trace.State logged : job.trace().states()) {
            Value event = logged.event().orElse(Value.record(Map.of("type", Value.of("Init"))));
            try {
                List<Object> seen = List.of(TlcMaker.of(Value.record(logged.values())), TlcMaker.of(event));
                now = spec.settled(
                        now, spec.definition("See").successors(now, seen).get(0));
                for (List<GraphState> next = spec.successors(now); !next.isEmpty(); next = spec.successors(now)) {
                    now = spec.settled(now, next.get(0));
                }
                List<String> violated = spec.violated(now, now);
                if (!violated.isEmpty()) {
                    return new Answer(
                            Status.FAILED,
                            violated,
                            Optional.of(Failure.of(why(now)).event(event)));
                }
            } catch (RuntimeException e) {
                Failure error = Failure.error("TLC cannot evaluate the link to the rules")
                        .event(event)
                        .quote(String.valueOf(e.getMessage()));
                return new Answer(Status.UNDECIDED, List.of(), Optional.of(error));
            }
        }
        return new Answer(Status.OK, List.of(), Optional.empty());
    }

    private static String why(GraphState state) {
        Value refused = TlcValues.toValue(new GraphState.Variable("todo").of(state))
                .asMappings()
                .get(Value.of(1));
        return refused == null ? "the rules lead to another state" : "the rules do not allow " + refused;
    }
}
