package dev.quorate.suite;

import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.Constants;
import dev.quorate.histories.Checker;
import dev.quorate.histories.History;
import dev.quorate.histories.Models;
import dev.quorate.histories.Verdict;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the clients of a register see in a trace: what they ask for, and what nodes answer by {@link ClientService#answer}. */
public final class TraceHistory {
    private TraceHistory() {}

    /** Checks whether the clients in a trace see a linearizable register. */
    public static Verdict verdict(Trace trace) {
        Checker checker = Checker.of(Models.named("register").orElseThrow());
        return checker.check(of(trace)).verdict();
    }

    /** The requests in a trace, and the answers according to {@link World#answer}. */
    public static History of(Trace trace) {
        return of(trace, Binding.of(trace.header().spec()).orElseThrow());
    }

    private static <S, E, M> History of(Trace trace, Binding<S, E, M> binding) {
        ClientService<S, E> service =
                binding.simulation(new Constants(trace.header().constants())).service();
        Codec<S> states = Codec.of(binding.stateType());
        Codec<E> events = Codec.of(binding.eventType());
        Codec<NodeId> ids = Codec.of(NodeId.class);
        Map<NodeId, Long> open = new HashMap<>();
        History.Builder history =
                new History.Builder("the clients of " + trace.header().model());
        long process = 0;
        for (int i = 1; i < trace.states().size(); i++) {
            Map<String, Value> event = fields(trace.states().get(i).event().orElseThrow());
            if (!event.containsKey("node")) {
                continue;
            }
            NodeId node = ids.decode(event.get("node"));
            E happened = events.decode(trace.states().get(i).event().orElseThrow());
            String type = ((Value.Str) event.get("type")).value();
            if (type.equals("ClientWrite") || type.equals("ClientRead")) {
                open.put(node, ++process);
                boolean writes = type.equals("ClientWrite");
                history.invoke(
                        process,
                        writes ? "write" : "read",
                        writes
                                ? Codec.of(Command.class)
                                        .decode(event.get("value"))
                                        .name()
                                : Optional.empty());
            }
            Optional<ClientService.Answer> answer = service.answer(
                    states.decode(state(trace, i - 1, event.get("node"))),
                    happened,
                    states.decode(state(trace, i, event.get("node"))));
            if (answer.isPresent()) {
                history.ok(open.remove(node), answer.get().value().map(Command::name));
            } else if (type.equals("Restart") && open.containsKey(node)) {
                history.info(open.remove(node));
            }
        }
        return history.build();
    }

    private static Map<String, Value> fields(Value event) {
        return ((Value.Rec) event).fields();
    }

    private static Value state(Trace trace, int i, Value node) {
        return trace.states().get(i).values().get("nodes").asMappings().get(node);
    }
}
