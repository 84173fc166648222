package dev.quorate.harness.trace;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.core.Command;
import dev.quorate.core.LinearizableReads;
import dev.quorate.harness.binding.ClientService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the requests of clients in a trace, and what each client is told. The specs have no variables for this.
 *
 * <p>The client of a log gets its answer when the node that it asked applies the command as a leader. A client gets no
 * answer if that node stops, or if the client gives up first.
 */
public final class Clients<S, E> {
    /** The variable that {@link #addTo} adds. With its space, the name cannot be that of a spec's variable. */
    static final String VARIABLE = "client requests";

    private static final Set<String> WITHOUT_ANSWER = Set.of("Crash", "Stop", "Restart", "Replace", "GiveUp");

    /** What a client knows about its request. */
    public enum Status {
        WAITS,
        ANSWERED,
        REFUSED,
        UNANSWERED,

        /** We cannot tell: a fault has led its node to a state that the Java code cannot represent. */
        UNKNOWN
    }

    /**
     * A request.
     *
     * @param asked the step in which the client sent it. This identifies the request
     * @param command what the client writes; empty for a read
     * @param answer the value that a read returns, or that was chosen; empty if there is none
     */
    public record Request(int asked, Value node, Optional<Command> command, Status status, Optional<Command> answer) {
        /** What a read has returned, such as "the read at n1 returns a"; empty for any other request. */
        public Optional<String> result() {
            return command.isEmpty() && status == Status.ANSWERED
                    ? Optional.of("the read at " + Words.text(node) + " returns "
                            + answer.map(Command::name).orElse("no value"))
                    : Optional.empty();
        }

        private Value value() {
            Map<String, Value> fields = new HashMap<>();
            fields.put("asked", Value.of(asked));
            fields.put("node", node);
            fields.put("status", Value.of(status.name()));
            command.ifPresent(each -> fields.put("command", Value.model(each.name())));
            answer.ifPresent(each -> fields.put("answer", Value.model(each.name())));
            return Value.record(fields);
        }
    }

    private final TypedTrace<S, E> trace;
    private final List<Request> waiting = new ArrayList<>();
    private final Map<Integer, LinearizableReads.Ticket> tickets = new HashMap<>();

    /** The requests that begin or end in the current step. */
    private final List<Request> changed = new ArrayList<>();

    private Clients(TypedTrace<S, E> trace) {
        this.trace = trace;
    }

    /** For each state, the requests that begin or end in the step to it. A trace without Java code has none. */
    public static List<List<Request>> of(Trace trace) {
        return TypedTrace.of(trace)
                .map(typed -> new Clients<>(typed).follow())
                .orElseGet(() -> Collections.nCopies(trace.states().size(), List.of()));
    }

    /**
     * Adds the variable {@code client requests} for the page: a sequence of the requests that begin or end in a step.
     *
     * @param trace a trace from its initial state
     */
    public static Trace addTo(Trace trace) {
        return trace.with(
                VARIABLE,
                of(trace).stream()
                        .map(step ->
                                Value.sequence(step.stream().map(Request::value).toList()))
                        .toList());
    }

    private List<List<Request>> follow() {
        List<List<Request>> steps = new ArrayList<>();
        steps.add(List.of());
        for (int i = 1; i < trace.size(); i++) {
            changed.clear();
            try {
                step(i);
            } catch (RuntimeException notAStateOfTheCode) {
                // A protocol may throw anything at such a state. The clients of the other nodes go on.
                trace.actor(i)
                        .ifPresent(node -> end(request -> request.node.equals(node), Status.UNKNOWN, Optional.empty()));
            }
            steps.add(List.copyOf(changed));
        }
        return steps;
    }

    private void step(int i) {
        Map<String, Value> event = trace.fields(i);
        String type = Words.text(event.getOrDefault("type", Value.of("?")));
        Value node = event.getOrDefault("node", event.get("server"));
        if (WITHOUT_ANSWER.contains(type)) {
            end(request -> request.node.equals(node), Status.UNANSWERED, Optional.empty());
        } else if (type.equals("ClientTimeout")) {
            Optional<Command> command = Optional.of(new Command(Words.text(event.get("command"))));
            end(request -> request.command.equals(command), Status.UNANSWERED, Optional.empty());
        } else if (type.equals("LocalRead")) {
            changed.add(new Request(i, node, Optional.empty(), Status.ANSWERED, lastApplied(trace.state(i, node))));
        } else if (type.equals("Refuse")) {
            begin(i, event.get("event"));
            end(request -> request.asked == i, Status.REFUSED, Optional.empty());
        } else if (trace.actor(i).isPresent()) {
            begin(i, Value.record(event));
            answer(i, node, trace.event(Value.record(event)));
        }
    }

    private void begin(int i, Value happening) {
        Value node = happening.field("node").orElseThrow();
        E event = trace.event(happening);
        Optional<Command> command = trace.command(event);
        if (command.isPresent() || trace.isRead(node, event)) {
            Request request = new Request(i, node, command, Status.WAITS, Optional.empty());
            waiting.add(request);
            changed.add(request);
        }
    }

    private void answer(int i, Value node, E event) {
        S before = trace.state(i - 1, node);
        S after = trace.state(i, node);
        ClientService<S, E> service = trace.service();
        if (service instanceof ClientService.Decision<S, E> decision) {
            decision.learned()
                    .apply(after)
                    .ifPresent(value -> end(
                            request -> decision.asksAll() || request.node.equals(node),
                            Status.ANSWERED,
                            Optional.of(value)));
        } else if (service instanceof ClientService.Log<S, E> log) {
            answerWrites(i, node, log.applied(before).size(), log.applied(after));
            log.reads().ifPresent(reads -> answerReads(i, node, reads));
        } else {
            service.answer(before, event, after)
                    .ifPresent(answer -> end(request -> request.node.equals(node), Status.ANSWERED, answer.value()));
        }
    }

    private void answerWrites(int i, Value node, int old, List<Command> applied) {
        for (Command command : applied.subList(Math.min(old, applied.size()), applied.size())) {
            waiting.stream()
                    .filter(request -> request.node.equals(node) && request.command.equals(Optional.of(command)))
                    .findFirst()
                    .filter(request -> trace.takesRequests(i, node))
                    .ifPresent(request -> end(request::equals, Status.ANSWERED, Optional.empty()));
        }
    }

    private void answerReads(int i, Value node, LinearizableReads<S, E> reads) {
        S after = trace.state(i, node);
        reads.begun(trace.state(i - 1, node), after).ifPresent(ticket -> tickets.put(i, ticket));

        for (Request request : List.copyOf(waiting)) {
            if (request.node.equals(node) && tickets.containsKey(request.asked)) {
                switch (reads.fate(after, tickets.get(request.asked))) {
                    case DONE -> end(request::equals, Status.ANSWERED, lastApplied(after));
                    case LOST -> end(request::equals, Status.REFUSED, Optional.empty());
                    case WAITING -> {}
                }
            }
        }
    }

    private Optional<Command> lastApplied(S state) {
        List<Command> applied = trace.service().applied(state);
        return applied.isEmpty() ? Optional.empty() : Optional.of(applied.getLast());
    }

    private void end(Predicate<Request> which, Status status, Optional<Command> answer) {
        for (Request request : waiting.stream().filter(which).toList()) {
            waiting.remove(request);
            changed.remove(request);
            changed.add(new Request(request.asked, request.node, request.command, status, answer));
        }
    }
}
