package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.trace.Clients;
import dev.quorate.harness.trace.Damage;
import dev.quorate.harness.trace.Scenes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;

/**
 * Adds to the states of a cluster what only the scenario knows: its narration, and the steps that change nothing, such
 * as a request that a node refuses. Its trace has the variable {@value Trace#STORY}.
 */
final class Storyline {
    /** A state of the trace. */
    private static final class Moment {
        /** The index of the cluster's state. */
        final int state;

        final int line;

        /** The event, if the cluster has not taken a step. */
        final Optional<Value> event;

        /** The paragraphs about the steps that follow. All but the last one have no steps. */
        final List<Value> narration = new ArrayList<>();

        Optional<String> violated = Optional.empty();

        Moment(int state, int line, Optional<Value> event) {
            this.state = state;
            this.line = line;
            this.event = event;
        }
    }

    private final List<Moment> moments = new ArrayList<>(List.of(new Moment(0, 0, Optional.empty())));

    /** The names of the clients that some lines have, by the numbers of these lines. */
    private final Map<Integer, String> clients = new HashMap<>();

    private final Map<String, Integer> marks = new HashMap<>();
    private final String introduction;
    private final IntSupplier states;

    /** Begins the story of a cluster, given the number of states that it has had at any time. */
    Storyline(String introduction, IntSupplier states) {
        this.introduction = introduction;
        this.states = states;
    }

    private Moment last() {
        return moments.getLast();
    }

    /** Notes that the cluster's new states come from this line of the scenario. */
    void reach(int line) {
        while (last().state + 1 < states.getAsInt()) {
            moments.add(new Moment(last().state + 1, line, Optional.empty()));
        }
    }

    /** Begins a paragraph. */
    void narrate(String paragraph) {
        last().narration.add(Value.of(paragraph));
    }

    /** Names the client that sends the requests of a line. */
    void name(int line, String client) {
        clients.put(line, client);
    }

    /** Marks the current state for the page, with a word such as {@code poster}. */
    void mark(String word) {
        if (marks.putIfAbsent(word, moments.size() - 1) != null) {
            throw new BadInputException("a scenario has only one line \"" + word + '"');
        }
    }

    /** Adds a step that leaves the cluster as it is. */
    void add(int line, Value event) {
        reach(line);
        moments.add(new Moment(last().state, line, Optional.of(event)));
    }

    /** Notes that the step to a state of the cluster violates a property. */
    void violate(int line, int state, String property) {
        reach(line);
        moments.stream()
                .filter(moment -> moment.state == state)
                .findFirst()
                .ifPresent(moment -> moment.violated = Optional.of(property));
    }

    /** The trace, given the states of the cluster. */
    Trace trace(Trace.Header header, List<Trace.State> played) {
        List<Trace.State> all = new ArrayList<>();
        for (Moment moment : moments) {
            Trace.State state = played.get(moment.state);
            all.add(moment.event.map(event -> Scenes.after(state, event)).orElse(state));
        }
        Trace trace = new Trace(header, Scenes.VARIABLES, all, OptionalInt.empty());
        List<Value> story = new ArrayList<>();
        moments.forEach(moment -> story.add(told(trace, story.size())));
        return trace.with(Trace.STORY, story);
    }

    private Value told(Trace trace, int i) {
        Moment moment = moments.get(i);
        Map<String, Value> fields = new HashMap<>(Map.of("line", Value.of(moment.line)));
        if (i == 0) {
            fields.put("introduction", Value.of(introduction));
        }
        marks.keySet().stream().filter(word -> marks.get(word) == i).forEach(word -> fields.put(word, Value.of(true)));
        if (clients.containsKey(moment.line)) {
            fields.put("client", Value.of(clients.get(moment.line)));
        }
        if (!moment.narration.isEmpty()) {
            fields.put("narration", Value.sequence(moment.narration));
        }
        moment.violated.ifPresent(property -> {
            fields.put("violated", Value.of(property));
            Damage.in(trace, i).ifPresent(damage -> fields.put("damage", Value.of(damage)));
        });
        return Value.record(fields);
    }

    /**
     * Reports what no single step shows: what a violation has lost, and what the reads of a log return.
     *
     * @param remarks receives the number of a line, and a sentence about it
     */
    void remark(Trace trace, boolean hasLog, BiConsumer<Integer, String> remarks) {
        List<List<Clients.Request>> requests = Clients.of(trace);
        for (int i = 0; i < moments.size(); i++) {
            int line = moments.get(i).line;
            if (hasLog) {
                requests.get(i).forEach(request -> request.result().ifPresent(result -> remarks.accept(line, result)));
            }
            if (moments.get(i).violated.isPresent()) {
                Damage.in(trace, i).ifPresent(damage -> remarks.accept(line, damage));
            }
        }
    }
}
