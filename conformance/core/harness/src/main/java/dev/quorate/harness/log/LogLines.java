package dev.quorate.harness.log;

import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.ItfValuePrinter;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sequences;
import dev.quorate.harness.binding.Binding;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Creates the lines of a log.
 *
 * <p>A line contains only the fields that have changed since the node's previous line. If only the end of a sequence
 * has changed, it contains only that end. So lines stay short, however large the state is. Equal runs give equal lines.
 * A state must not change after it was passed. Each method returns one line, including the newline character; the text is valid until the next call.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class LogLines<S, E, M> {
    private final Codec<S> states;
    private final Codec<E> events;
    private final Codec<M> messages;
    private final List<Codec.Component> components;
    private final ItfValuePrinter values = new ItfValuePrinter("", Set.of(Codec.ABSENT));
    private final Map<NodeId, S> last = new HashMap<>();
    private final StringBuilder line = new StringBuilder();
    private long seq;

    /**
     * Continues a log that already has {@code seq} lines after its header. The next line of each node contains its
     * whole state.
     */
    public LogLines(Binding<S, E, M> binding, long seq) {
        states = Codec.ofText(binding.stateType());
        events = Codec.ofText(binding.eventType());
        messages = Codec.ofText(binding.messageType());
        components = states.components();
        this.seq = seq;
    }

    /** The number of lines so far, not counting the header. */
    public long count() {
        return seq;
    }

    /** The header, which is the first line. */
    public CharSequence header(LogHeader header) {
        line.setLength(0);
        line.append("{\"format\":\"" + LogHeader.FORMAT + "\",\"version\":" + LogHeader.VERSION + ",\"spec\":");
        ItfValuePrinter.appendQuoted(line, header.spec());
        line.append(",\"nodes\":[");
        join(header.nodes(), node -> ItfValuePrinter.appendQuoted(line, node.name()));
        line.append(']');
        if (!header.constants().isEmpty()) {
            line.append(",\"constants\":{");
            join(new TreeMap<>(header.constants()).entrySet(), constant -> {
                values.appendName(line, constant.getKey());
                line.append(constant.getValue());
            });
            line.append('}');
        }
        return line.append("}\n");
    }

    /** A cluster starts. In an existing log, this begins a new run. */
    public CharSequence init(Map<NodeId, S> initial) {
        last.clear();
        last.putAll(initial);
        begin();
        line.append("\"event\":{\"type\":\"Init\"},\"states\":");
        Map<String, Value> encoded = new TreeMap<>();
        initial.forEach((node, state) -> encoded.put(node.name(), states.encode(state)));
        values.appendObject(line, encoded);
        return end();
    }

    /**
     * An event has happened at a node.
     *
     * @param after the node's new state
     * @param sent the messages that the node sends
     * @param clock the vector clock of the event; may be empty in the log of a single process
     * @param disk what a server notes about its disk, by the name of the field
     */
    public CharSequence event(
            NodeId node, E event, S after, Set<M> sent, Map<NodeId, Long> clock, Map<String, Long> disk) {
        S before = last.put(node, after);
        begin();
        line.append("\"node\":");
        ItfValuePrinter.appendQuoted(line, node.name());
        line.append(",\"event\":");
        values.append(line, events.encode(event));
        appendChange(before, after);
        if (!sent.isEmpty()) {
            line.append(",\"sent\":[");
            join(sent, message -> values.append(line, messages.encode(message)));
            line.append(']');
        }
        if (!clock.isEmpty()) {
            line.append(",\"clock\":{");
            join(new TreeMap<>(clock).entrySet(), count -> {
                values.appendName(line, count.getKey().name());
                line.append(count.getValue());
            });
            line.append('}');
        }
        new TreeMap<>(disk).forEach((name, records) -> line.append(",\"" + name + "\":" + records));
        return end();
    }

    private void appendChange(S before, S after) {
        if (components.isEmpty()) {
            line.append(",\"state\":");
            values.append(line, states.encode(after));
            return;
        }
        line.append(",\"changes\":");
        if (before == null) {
            line.append('{');
            join(components, component -> {
                values.appendName(line, component.name());
                values.append(line, component.codec().encode(component.of(after)));
            });
            line.append('}');
        } else {
            appendComponents(components, before, after);
        }
    }

    private void appendComponents(List<Codec.Component> parts, Object before, Object after) {
        line.append('{');
        int start = line.length();
        for (Codec.Component component : parts) {
            Object was = component.of(before);
            Object is = component.of(after);
            if (!isSame(component.codec(), was, is)) {
                appendComponent(component, was, is, start);
            }
        }
        line.append('}');
    }

    /** Only the values decide, because a record's own {@code equals} may ignore a field. The other tests save time. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Codec<Object> codec, Object one, Object other) {
        return one == other || (one.equals(other) && codec.encode(one).equals(codec.encode(other)));
    }

    private void appendComponent(Codec.Component component, Object was, Object is, int start) {
        Optional<Codec<Object>> elements = component.codec().elements();
        int keep = elements.map(codec -> commonPrefix(codec, (List<?>) was, (List<?>) is))
                .orElse(0);
        line.append(line.length() == start ? "" : ",");
        values.appendName(line, component.name());
        if (keep > 0) {
            List<?> now = (List<?>) is;
            line.append("{\"#keep\":").append(keep).append(",\"#append\":[");
            join(
                    Sequences.subSeq(now, keep + 1, now.size()),
                    added -> values.append(line, elements.orElseThrow().encode(added)));
            line.append("]}");
        } else if (holdsSequence(component.codec())) {
            line.append("{\"#changes\":");
            appendComponents(component.codec().components(), was, is);
            line.append('}');
        } else {
            values.append(line, component.codec().encode(is));
        }
    }

    /**
     * Whether to log only the changed fields of a record. This pays off if the record has a sequence, which may be
     * long.
     */
    private static boolean holdsSequence(Codec<Object> codec) {
        return codec.components().stream()
                .anyMatch(part -> part.codec().elements().isPresent());
    }

    private static int commonPrefix(Codec<Object> codec, List<?> one, List<?> other) {
        Iterator<?> ones = one.iterator();
        Iterator<?> others = other.iterator();
        int length = 0;
        while (ones.hasNext() && others.hasNext() && isSame(codec, ones.next(), others.next())) {
            length++;
        }
        return length;
    }

    private <T> void join(Collection<T> elements, Consumer<T> append) {
        Iterator<T> rest = elements.iterator();
        while (rest.hasNext()) {
            append.accept(rest.next());
            line.append(rest.hasNext() ? "," : "");
        }
    }

    private void begin() {
        line.setLength(0);
        line.append("{\"seq\":").append(++seq).append(',');
    }

    private CharSequence end() {
        return line.append("}\n");
    }
}
