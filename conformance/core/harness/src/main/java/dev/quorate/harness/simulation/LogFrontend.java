package dev.quorate.harness.simulation;

import dev.quorate.core.Command;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.LinearizableReads.Fate;
import dev.quorate.core.LinearizableReads.Ticket;
import dev.quorate.core.NodeId;
import dev.quorate.core.Sequences;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.kv.Answer;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Entry;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.StateMachine.Applied;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Connects clients to a protocol that keeps a log, or that makes one decision. Each node has a copy of the store, to
 * which it applies the commands of the log.
 */
final class LogFrontend<S, E> implements Frontend<S, E> {
    private final World<S, E, ?, ?> world;
    private final ClientService<S, E> service;
    private final ReadMode reads;
    private final ReplicatedMachine machine;
    private final boolean snapshots;
    private final Host<S, E> host;
    private final boolean decides;

    private final List<Memory> memories = new ArrayList<>();

    /** The stores that were restored after crashes, by their number of commands. */
    private final NavigableMap<Integer, StoreCopy> restored = new TreeMap<>();

    /** The commands in the largest of them. */
    private List<Command> longest = List.of();

    /** The data that a node loses in a crash. */
    private static final class Memory {
        private StoreCopy copy = StoreCopy.EMPTY;

        /** The clients that wait for a command to be applied. */
        private final Map<Command, Reply> waiting = new LinkedHashMap<>();

        /** The reads that wait until a quorum confirms that the node is the leader. */
        private final List<Quorum> quorums = new ArrayList<>();

        /** The reads that wait until the store has reached a certain version. */
        private final List<Reader> readers = new ArrayList<>();

        /** Receives the ticket of a read that starts in the current step. */
        private Optional<Consumer<Ticket>> asks = Optional.empty();
    }

    private record Quorum(Operation operation, Ticket ticket, Reply reply) {}

    private record Reader(Operation operation, long version, Reply reply) {}

    /**
     * Creates an empty copy for each node.
     *
     * @param machine the replicated state machine
     * @param snapshots whether a node that lags behind receives a snapshot. Otherwise it applies every command that it
     *     has missed.
     */
    LogFrontend(Host<S, E> host, ReadMode reads, ReplicatedMachine machine, boolean snapshots) {
        this.host = host;
        world = host.cluster().world();
        service = world.simulation().service();
        this.reads = reads;
        this.machine = machine;
        this.snapshots = snapshots;
        decides = service instanceof ClientService.Decision;
        world.nodes().forEach(node -> memories.add(new Memory()));
    }

    @Override
    public boolean takes(int node, Entry entry, long seen, Reply reply) {
        Memory memory = memories.get(node);
        if (decides) {
            return memory.copy.version() > 0
                    ? answers(memory, ((Request) entry).operation(), reply)
                    : submits(node, entry, reply);
        }
        if (entry instanceof Request request && request.operation() instanceof Get get) {
            return reads(node, request, get, seen, reply);
        }
        return submits(node, entry, reply);
    }

    private boolean reads(int node, Request request, Get get, long seen, Reply reply) {
        Memory memory = memories.get(node);
        return switch (reads) {
            case LOG -> submits(node, request, reply);
            case QUORUM -> asksQuorum(node, get, reply);
            case LEASE -> {
                boolean leased =
                        running(node).filter(linearizable()::holdsLease).isPresent();
                yield leased ? answers(memory, get, reply) : asksQuorum(node, get, reply);
            }
            case BEHIND_WRITE ->
                submits(node, request, (answer, version) -> {
                    if (answer instanceof Done) {
                        answers(memory, get, reply);
                    } else {
                        reply.send(answer, version);
                    }
                });
            case SYNC -> syncs(node, get, seen, reply);
            case LOCAL -> memory.copy.version() >= seen && answers(memory, get, reply);
            case ANY -> answers(memory, get, reply);
        };
    }

    /** The state of a node, unless it has crashed. */
    private Optional<S> running(int node) {
        NodeId name = world.nodes().get(node);
        return host.cluster().crashed().contains(name)
                ? Optional.empty()
                : Optional.of(host.cluster().state(name));
    }

    private static boolean answers(Memory memory, Operation operation, Reply reply) {
        reply.send(memory.copy.peek(operation), memory.copy.version());
        return true;
    }

    private boolean submits(int node, Entry entry, Reply reply) {
        Map<Command, Reply> waiting = memories.get(node).waiting;
        Command command = entry.command();
        // Register the client before the step, which may apply the command at once.
        Reply before = waiting.put(command, reply);
        boolean taken = host.submit(node, world.binding().request(world.nodes().get(node), command));
        if (!taken) {
            waiting.compute(command, (same, refused) -> before);
        }
        return taken;
    }

    private LinearizableReads<S, E> linearizable() {
        return ((ClientService.Log<S, E>) service).reads().orElseThrow();
    }

    private boolean asksQuorum(int node, Operation operation, Reply reply) {
        E read = linearizable().read(world.nodes().get(node));
        Memory memory = memories.get(node);
        // Set this before the step, which may complete the read at once.
        memory.asks = Optional.of(ticket -> memory.quorums.add(new Quorum(operation, ticket, reply)));
        boolean taken = host.submit(node, read);
        memory.asks = Optional.empty();
        return taken;
    }

    /** Reads after the node has caught up with its leader. The leader does not check that it still is the leader. */
    private boolean syncs(int node, Operation operation, long seen, Reply reply) {
        Memory memory = memories.get(node);
        ClientService.Syncs<S> syncs =
                ((ClientService.Log<S, E>) service).syncs().orElseThrow();
        int leader = syncs.leader()
                .apply(host.cluster().states().get(node))
                .map(name -> world.nodes().indexOf(name))
                .orElse(-1);
        if (leader < 0) {
            return false;
        }
        host.pass(node, leader, () -> {
            NodeId name = world.nodes().get(leader);
            OptionalLong last = running(leader)
                    .map(state -> syncs.last().apply(name, state))
                    .orElse(OptionalLong.empty());
            if (last.isPresent()) {
                host.pass(leader, node, () -> {
                    if (memories.get(node) == memory) {
                        memory.readers.add(new Reader(operation, Math.max(seen, last.getAsLong()), reply));
                        serve(memory);
                    }
                });
            }
        });
        return true;
    }

    private void serveQuorums(Memory memory, S before, S after) {
        if (memory.quorums.isEmpty() && memory.asks.isEmpty()) {
            return;
        }
        LinearizableReads<S, E> linearizable = linearizable();
        memory.asks.ifPresent(asks -> linearizable.begun(before, after).ifPresent(asks));
        List<Quorum> ready = new ArrayList<>();
        memory.quorums.removeIf(quorum -> {
            Fate fate = linearizable.fate(after, quorum.ticket);
            if (fate == Fate.DONE) {
                ready.add(quorum);
            }
            return fate != Fate.WAITING;
        });
        ready.forEach(quorum -> answers(memory, quorum.operation, quorum.reply));
    }

    private static void serve(Memory memory) {
        List<Reader> ready = memory.readers.stream()
                .filter(reader -> memory.copy.version() >= reader.version)
                .toList();
        memory.readers.removeAll(ready);
        ready.forEach(reader -> answers(memory, reader.operation, reader.reply));
    }

    @Override
    public void stepped(int node, S before, E event, S after) {
        Memory memory = memories.get(node);
        List<Command> commands = service.applied(after);
        List<Runnable> replies = new ArrayList<>();
        catchUp(memory, commands);
        for (int i = memory.copy.version(); i < commands.size(); i++) {
            Command command = commands.get(i);
            Applied applied = machine.apply().apply(memory.copy.state(), command);
            memory.copy = new StoreCopy(applied.state(), i + 1);
            Answer answer = applied.answer();
            Reply reply = memory.waiting.remove(command);
            if (reply != null) {
                // If the request was a duplicate, this is the version that its first copy created.
                long version = answer instanceof Done done ? done.index() : i + 1;
                replies.add(() -> reply.send(answer, version));
            }
            if (decides) {
                // The other proposals have lost. Tell their clients the decision.
                memory.waiting.forEach((other, loser) -> replies.add(
                        () -> answers(memory, ((Request) Entry.read(other).orElseThrow()).operation(), loser)));
                memory.waiting.clear();
            }
        }
        replies.forEach(Runnable::run);
        serveQuorums(memory, before, after);
        serve(memory);
    }

    /**
     * If the node lags behind, for example after a restart, it loads a snapshot. The snapshot ends before the first
     * command that one of the node's clients waits for.
     */
    private void catchUp(Memory memory, List<Command> commands) {
        int end = memory.copy.version();
        while (end < commands.size() && !memory.waiting.containsKey(commands.get(end))) {
            end++;
        }
        if (snapshots && !decides && end > memory.copy.version() + 1) {
            List<Command> missed = Sequences.subSeq(commands, memory.copy.version() + 1, end);
            memory.copy = memory.copy.version() == 0 ? restore(missed) : memory.copy.restored(missed, machine);
        }
    }

    /** Restores an empty copy. Correct nodes have the same log, so the work for one node serves the others, too. */
    private StoreCopy restore(List<Command> commands) {
        int common = Math.min(commands.size(), longest.size());
        if (!commands.subList(0, common).equals(longest.subList(0, common))) {
            restored.clear();
        }
        StoreCopy copy = Optional.ofNullable(restored.floorEntry(commands.size()))
                .map(Map.Entry::getValue)
                .orElse(StoreCopy.EMPTY);
        if (copy.version() < commands.size()) {
            copy = copy.restored(commands.subList(copy.version(), commands.size()), machine);
            restored.put(commands.size(), copy);
        }
        if (restored.lastKey() == commands.size()) {
            longest = commands;
        }
        return copy;
    }

    @Override
    public void crashed(int node) {
        memories.set(node, new Memory());
    }
}
