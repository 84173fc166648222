package dev.quorate.checker.engine;

import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.engine.SpecGraph.Step;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Lookalikes;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a trace knows about a step: the state after it, and perhaps a label. TLC writes {@code Take("bob")}, and for Quint
 * the reader writes {@code take with ([c |-> "bob"])}. Another tool may split or name the actions differently, so a label
 * binds only if it has the exact name of an action. Otherwise it is a preference.
 */
final class TraceStep implements Follower.Clue {
    private final Map<String, Value> state;
    private final String label;
    private final String name;
    private final boolean binds;

    /** Empty if the label has none. */
    private final List<Value> arguments;

    /** The values that Quint has drawn, by their names. */
    private final Map<String, Value> picks;

    /** @param actions the name of the action for each label that binds */
    TraceStep(Trace.State state, Map<String, String> actions) {
        this.state = state.values();
        label = state.event().flatMap(event -> event.field("type")).orElse(null) instanceof Value.Str(String text)
                ? text
                : "";
        String[] parts = label.split("\\(", 2);
        String own = parts[0].replaceFirst(".*!", "").replace(" with ", "");
        name = actions.getOrDefault(own, own);
        binds = actions.containsKey(own);
        List<Value> values = parts.length > 1
                        && ValueParser.parseOrKeep("<<" + parts[1].replaceFirst("\\)$", ">>"))
                                instanceof Value.Seq(var all)
                ? all
                : List.of();
        boolean hasPicks = parts[0].endsWith(" with ") && !values.isEmpty();
        arguments = hasPicks ? List.of() : values;
        picks = hasPicks ? Words.fields(values.getFirst()) : Map.of();
    }

    @Override
    public boolean names(Call call) {
        return isLabelled(call)
                && IntStream.range(0, picks.isEmpty() ? 0 : call.arguments().size())
                        .allMatch(i -> {
                            Value own = picks.get(call.action().parameters().get(i));
                            return (own == null ? picks.values() : List.of(own))
                                    .stream()
                                            .anyMatch(pick -> Lookalikes.fits(
                                                    call.arguments().get(i), pick));
                        });
    }

    /** Our own labels have strings without quotes. */
    private boolean isLabelled(Call call) {
        return name.equalsIgnoreCase(call.action().simpleName())
                && (arguments.size() != call.arguments().size()
                        || call.toString().equals(label)
                        || Lookalikes.fits(Value.sequence(call.arguments()), Value.sequence(arguments)));
    }

    @Override
    public boolean allows(State from, Optional<Step> step) {
        return (!binds || step.stream().flatMap(each -> each.calls().stream()).anyMatch(this::isLabelled))
                && differing(step.map(Step::to).orElse(from)).findAny().isEmpty();
    }

    @Override
    public List<String> differences(State to) {
        return differing(to)
                .flatMap(
                        variable -> Lookalikes.differences(variable, to.values().get(variable), state.get(variable)))
                .toList();
    }

    private Stream<String> differing(State to) {
        return state.keySet().stream()
                .filter(variable -> !Lookalikes.fits(to.values().get(variable), state.get(variable)));
    }

    @Override
    public String toString() {
        return label;
    }
}
