package dev.quorate.harness.transition;

import dev.quorate.checker.graph.Events;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.value.Value;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects what a comparison has checked. It counts all divergences, and keeps the first of each kind and event. */
final class Findings {
    // These become the components of a ConformanceReport, which explains them.
    final Map<String, Long> byEvent = new TreeMap<>();
    long environmentEdges;
    long uncheckedEdges;
    long within;
    long boundary;
    long renamed;
    long states;
    long disabled;
    long severalOutcomes;
    List<String> uncovered = List.of();

    /** The order of the report. By default, that of the search. */
    Comparator<Divergence> order = Comparator.comparingInt(any -> 0);

    private final boolean stopsAtFirst;
    private final Map<String, Divergence> first = new LinkedHashMap<>();
    private long count;

    /** Thrown after the first divergence, if that is all the caller wants to know. */
    static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Findings(boolean stopsAtFirst) {
        this.stopsAtFirst = stopsAtFirst;
    }

    void add(Divergence.Kind kind, Value event, Supplier<Divergence> divergence) {
        count++;
        first.computeIfAbsent(kind + " " + Events.label(event), unknown -> divergence.get());
        if (stopsAtFirst) {
            throw new Stop();
        }
    }

    ConformanceReport report(SpecSteps spec) {
        return new ConformanceReport(
                spec.edges(),
                spec.environmentEdges() + environmentEdges,
                within,
                boundary,
                renamed,
                states,
                disabled,
                severalOutcomes,
                uncheckedEdges,
                byEvent,
                uncovered,
                first.values().stream().sorted(order).toList(),
                count);
    }
}
