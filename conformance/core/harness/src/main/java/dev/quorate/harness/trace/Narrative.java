package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Counterexample;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Channel;
import dev.quorate.harness.binding.FifoNetwork;
import dev.quorate.harness.binding.Network;
import dev.quorate.harness.binding.NetworkValues;
import dev.quorate.harness.binding.UnorderedNetwork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes a trace in words. After the initial state, it shows for each step the event, the changes at each node, and the messages that are
 * sent.
 */
public final class Narrative {
    private static final int LONGEST_VALUE = 100;

    /** The variables that a scenario adds for the picture. */
    private static final Set<String> FOR_PICTURES = Set.of(Trace.STORY, Scenes.VARIABLE, Clients.VARIABLE);

    private final Trace trace;
    private final List<String> lines = new ArrayList<>();
    private final String indent;

    /** Whether steps have only names, as those of plain TLC. Then variables have no special meaning, and are shown in full, in TLA+. */
    private final boolean isPlain;

    private Narrative(String name, Trace trace) {
        this.trace = trace;
        lines.add(name + ": " + trace.header().description());
        indent = " ".repeat(String.valueOf(trace.states().size()).length() + 2);
        isPlain = trace.isPlain();
    }

    /** Returns the description of a trace with a name, line by line. */
    public static List<String> of(String name, Trace trace) {
        Narrative narrative = new Narrative(name, trace);
        narrative.tell();
        return Collections.unmodifiableList(narrative.lines);
    }

    private void tell() {
        lines.add(number(0) + "the initial state");
        values(0).forEach((name, value) -> lines.add(indent + "  " + name + " = " + shown(value)));
        List<List<Clients.Request>> requests = Clients.of(trace);
        for (int i = 1; i < trace.states().size(); i++) {
            step(i);
            requests.get(i).forEach(request -> request.result().ifPresent(text -> lines.add(indent + "  " + text)));
        }
        trace.loop().ifPresent(this::loop);
        Damage.of(trace).ifPresent(lines::add);
    }

    private Map<String, Value> values(int i) {
        Map<String, Value> values = new TreeMap<>(trace.states().get(i).values());
        if (trace.variables().containsAll(Scenes.VARIABLES)) {
            values.keySet().removeAll(FOR_PICTURES);
        }
        return values;
    }

    private void loop(int start) {
        int last = trace.states().size() - 1;
        if (start == last) {
            lines.add("and nothing more ever happens (stuttering)");
            return;
        } else if (isPlain) {
            lines.add(indent + "the loop: back to the state after step " + start);
            changes(trace.states().get(last).values(), trace.states().get(start).values());
        }
        lines.add("and so on for ever, from after step " + start);
    }

    private String number(int step) {
        String number = String.valueOf(step);
        return " ".repeat(indent.length() - 2 - number.length()) + number + "  ";
    }

    private String shown(Value value) {
        return isPlain ? value.toString() : Words.cut(Words.text(value), LONGEST_VALUE);
    }

    private void changes(Map<String, Value> before, Map<String, Value> after) {
        Counterexample.changes(before, after).forEach(change -> lines.add(indent + "  " + change));
    }

    private void step(int i) {
        Map<String, Value> before = values(i - 1);
        Map<String, Value> after = values(i);
        if (trace.header().refusedAt().equals(OptionalInt.of(i))) {
            lines.add(indent + "the code without the fault does not do this:");
        }
        Value happening = trace.states().get(i).event().orElse(Value.of("?"));
        Map<String, Value> event = Words.fields(happening);
        lines.add(number(i) + Words.event(happening));
        if (isPlain) {
            changes(before, after);
            return;
        }
        Map<Value, Value> nodes = new TreeMap<>(Comparator.comparing(Value::toString));
        nodes.putAll(mappings(after.get("nodes")));
        nodes.forEach((node, state) -> {
            Map<String, Value> old = Words.fields(mappings(before.get("nodes")).get(node));
            Words.fields(state).forEach((name, value) -> {
                if (!value.equals(old.get(name))) {
                    String whose = node.equals(event.get("node")) ? "" : Words.text(node) + ": ";
                    lines.add(indent + "  " + whose + name + " = " + Words.cut(Words.text(value), LONGEST_VALUE));
                }
            });
        });
        sent(before.get("network"), after.get("network"), event)
                .forEach(message -> lines.add(indent + "  sends " + Words.message(message, false)));
        after.forEach((name, value) -> {
            if (!List.of("nodes", "network").contains(name) && !value.equals(before.get(name))) {
                lines.add(indent + "  (" + change(name, before.get(name), value) + ")");
            }
        });
    }

    /** Describes how a variable has changed: the new results of a function, or the new elements of a set. */
    private static String change(String name, Value before, Value after) {
        Map<Value, Value> old = mappings(before);
        Map<Value, Value> now = mappings(after);
        if (after instanceof Value.SetValue set && before instanceof Value.SetValue less) {
            Set<Value> more = new HashSet<>(set.elements());
            more.removeAll(less.elements());
            if (!more.isEmpty()) {
                return "new in " + name + ": " + Words.cut(Words.text(Value.set(more)), LONGEST_VALUE);
            }
        } else if (!(after instanceof Value.Seq)
                && !now.isEmpty()
                && now.keySet().equals(old.keySet())) {
            return now.entrySet().stream()
                    .filter(mapping -> !mapping.getValue().equals(old.get(mapping.getKey())))
                    .map(mapping -> name + "[" + Words.text(mapping.getKey()) + "] = "
                            + Words.cut(Words.text(mapping.getValue()), LONGEST_VALUE))
                    .sorted()
                    .collect(Collectors.joining(", "));
        }
        return name + " = " + Words.cut(Words.text(after), LONGEST_VALUE);
    }

    /** The messages that are in the network now but were not before. */
    static List<Value> sent(Value before, Value after, Map<String, Value> event) {
        if (before == null || after == null) {
            return List.of();
        }
        Optional<Network<Value, Value>> old = NetworkValues.parse(before);
        Optional<Network<Value, Value>> now = NetworkValues.parse(after);
        List<Value> sent = new ArrayList<>();
        if (old.isPresent() && now.isPresent() && now.get() instanceof FifoNetwork<Value, Value> channels) {
            Map<Channel<Value>, List<Value>> there =
                    old.get() instanceof FifoNetwork<Value, Value> open ? open.open() : Map.of();
            channels.open().forEach((channel, sequence) -> {
                List<Value> left = new ArrayList<>(there.getOrDefault(channel, List.of()));
                if (!left.isEmpty() && Objects.equals(left.get(0), event.get("message"))) {
                    left.remove(0);
                }
                boolean goesOn = sequence.size() >= left.size()
                        && sequence.subList(0, left.size()).equals(left);
                sent.addAll(goesOn ? sequence.subList(left.size(), sequence.size()) : sequence);
            });
        } else if (now.isPresent() && now.get() instanceof UnorderedNetwork<Value, Value> pool) {
            pool.messages().stream()
                    .filter(message -> !old.map(network -> network.arriving().contains(message))
                            .orElse(false))
                    .forEach(sent::add);
        }
        sent.sort(Comparator.comparing(Value::toString));
        return Collections.unmodifiableList(sent);
    }

    static Map<Value, Value> mappings(Value value) {
        return value != null && value.isFunction() ? value.asMappings() : new HashMap<>();
    }
}
