package dev.quorate.harness.simulation;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Entry;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects clients to a protocol that implements a register. A node serves one operation at a time and refuses others
 * meanwhile.
 */
final class RegisterFrontend<S, E> implements Frontend<S, E> {
    private final World<S, E, ?, ?> world;
    private final ClientService.Register<S, E> register;
    private final Host<S, E> host;
    private final List<Optional<Asked>> asked = new ArrayList<>();

    /** The value that each command writes. */
    private final Map<Command, String> written = new HashMap<>();

    private record Asked(Operation operation, Reply reply) {}

    RegisterFrontend(Host<S, E> host, ClientService.Register<S, E> register) {
        world = host.cluster().world();
        this.register = register;
        this.host = host;
        world.nodes().forEach(node -> asked.add(Optional.empty()));
    }

    @Override
    public boolean takes(int node, Entry entry, long seen, Reply reply) {
        if (asked.get(node).isPresent()) {
            return false;
        }
        NodeId name = world.nodes().get(node);
        Operation operation = ((Request) entry).operation();
        E event = register.read().apply(name);
        if (operation instanceof Put put) {
            written.put(entry.command(), put.value());
            event = world.binding().request(name, entry.command());
        }
        // Set this before the step, which may answer at once.
        asked.set(node, Optional.of(new Asked(operation, reply)));
        boolean taken = host.submit(node, event);
        if (!taken) {
            asked.set(node, Optional.empty());
        }
        return taken;
    }

    @Override
    public void stepped(int node, S before, E event, S after) {
        Optional<ClientService.Answer> answer = register.answer(before, event, after);
        Optional<Asked> open = asked.get(node);
        if (answer.isPresent() && open.isPresent()) {
            asked.set(node, Optional.empty());
            Optional<String> value =
                    open.get().operation instanceof Get ? answer.get().value().map(written::get) : Optional.empty();
            open.get().reply.send(new Done(1, new Outcome(true, value)), Reply.NO_VERSION);
        }
    }

    @Override
    public void crashed(int node) {
        asked.set(node, Optional.empty());
    }
}
