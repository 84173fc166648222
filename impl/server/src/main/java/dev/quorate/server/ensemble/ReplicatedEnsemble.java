package dev.quorate.server.ensemble;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Input;
import dev.quorate.server.replica.Mailbox;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Reply;
import dev.quorate.server.replica.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The cluster, as clients see it from one of its servers. This server sends the commands of its clients to the
 * leader. It sends them again when another leader takes over, or when they seem to be lost. If a command is in the log
 * twice, the state machine ignores the second one.
 *
 * <p>The other methods run in the turns of the replica. Only those of {@link Ensemble} may be called by any thread.
 */
public final class ReplicatedEnsemble<C, A, S> implements Ensemble<C, A, S>, Service {
    // The kinds of messages.
    private static final int COMMANDS = 0;
    private static final int QUESTION = 1;
    private static final int CONFIRMATION = 2;

    /** A message contains commands of about this many bytes. */
    private static final int MESSAGE_BYTES = 1 << 20;

    /** After this many microseconds without an answer, the commands are sent again. */
    private static final long RETRY = 2_000_000;

    /** After this many microseconds, the commands that follow a lost one have been applied, without an effect. */
    private static final long PAUSE = 20_000;

    private final NodeId self;
    private final Mailbox<Input> mailbox;
    private final Replica.Network network;
    private final Supplier<ReplicaStatus> status;
    private final long patience;
    private final long quota;
    private final LongSupplier millis;
    private final ClientProtocol<C, A, S> protocol;
    private final LeaderDuties<C, A, S> duties;
    private final Encoder encoder = new Encoder();
    private final AppliedState<S, Executed<C, A>> machine;

    // From any thread.
    private final Queue<Submitted<C, A>> submitted = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> syncs = new ConcurrentLinkedQueue<>();
    private final Set<Long> touched = ConcurrentHashMap.newKeySet();
    private final Set<Long> asked = ConcurrentHashMap.newKeySet();
    private volatile Optional<Listener<C, A, S>> listener = Optional.empty();

    // In the turns of the replica.
    /** The commands without an answer, in the order in which they were submitted. */
    private final Map<Command, Open<A>> open = new LinkedHashMap<>();

    /** The commands that the leader does not have yet. */
    private final List<Command> unsent = new ArrayList<>();

    private final List<Input> reads = new ArrayList<>();

    /** Whether clients at other servers wait until those learn what is committed. */
    private boolean announces;

    private final AdmittedCommands admitted = new AdmittedCommands();
    private final Contact contact;
    private boolean serving;
    private boolean preparing;
    private long now;

    /** When the open commands are sent again, if one of them seems to be lost. */
    private long resendAt = Long.MAX_VALUE;

    /** The leader to which the commands were sent, and its term. */
    private Optional<NodeId> leader = Optional.empty();

    private long term;

    private record Submitted<C, A>(C command, Consumer<A> answered) {}

    private record Open<A>(Consumer<A> answered, long since) {}

    /**
     * Creates an ensemble that serves nobody yet.
     *
     * @param protocol the protocol of the clients
     * @param status the status of the replica after its last turn
     * @param tickMillis a session's timeout is at least two ticks. So clients are cut off after one tick without a leader,
     *     before another leader can end their sessions
     * @param quota maximum size of the state in bytes
     * @param random the source of random numbers. It must not repeat those of an earlier process
     * @param millis the time of day, in milliseconds since 1970
     */
    public ReplicatedEnsemble(
            ClientProtocol<C, A, S> protocol,
            NodeId self,
            Mailbox<Input> mailbox,
            Replica.Network network,
            Supplier<ReplicaStatus> status,
            int tickMillis,
            long quota,
            LongSupplier random,
            LongSupplier millis) {
        this.protocol = protocol;
        duties = protocol.duties(random);
        machine = new AppliedState<>(protocol.machine(), new Applying());
        this.self = self;
        this.mailbox = mailbox;
        this.network = network;
        this.status = status;
        this.quota = quota;
        this.millis = millis;
        patience = tickMillis * 1000L;
        contact = new Contact(patience / 4);
    }

    /** The state that the replica must apply its log to. */
    public AppliedState<S, Executed<C, A>> machine() {
        return machine;
    }

    // For clients, from any thread.

    @Override
    public void listen(Listener<C, A, S> clients) {
        listener = Optional.of(clients);
        mailbox.wake();
    }

    @Override
    public void submit(C command, Consumer<A> answered) {
        submitted.add(new Submitted<>(command, answered));
        mailbox.wake();
    }

    @Override
    public void sync(Runnable caughtUp) {
        syncs.add(caughtUp);
        mailbox.wake();
    }

    @Override
    public void touch(long session) {
        touched.add(session);
    }

    @Override
    public void ask(long session) {
        asked.add(session);
    }

    @Override
    public boolean isFull() {
        return machine.bytes() >= quota;
    }

    // In the turns of the replica.

    @Override
    public Kind kind() {
        return Kind.CLIENTS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        switch (message.natural()) {
            case COMMANDS -> message.all(Decoder::bytes).forEach(name -> admit(new Command(name)));
            case QUESTION -> {
                long question = message.number();
                List<Long> heard = hear(message.all(Decoder::number));
                Map<Long, Long> remaining = remaining(message.all(Decoder::number));
                confirm(applied -> {
                    Kind.CLIENTS
                            .begin(encoder)
                            .number(CONFIRMATION)
                            .number(question)
                            .number(applied)
                            .all(heard, Encoder::number)
                            .all(
                                    remaining.entrySet(),
                                    (out, session) ->
                                            out.number(session.getKey()).number(session.getValue()));
                    network.send(from, encoder.toBytes());
                });
            }
            case CONFIRMATION -> {
                contact.confirmed(message.number(), message.number());
                tell(message.all(Decoder::number), message.all(in -> Map.entry(in.number(), in.number())));
            }
            default -> throw message.malformed("a kind of message");
        }
    }

    /** Other servers may know sooner than this one that it leads. */
    private void admit(Command command) {
        if (leader.isEmpty() || leads()) {
            admitted.add(command);
        }
    }

    private boolean leads() {
        return leader.equals(Optional.of(self));
    }

    /** Returns those that were heard in time. */
    private List<Long> hear(List<Long> alive) {
        return alive.stream().filter(id -> duties.hear(id, now)).toList();
    }

    private Map<Long, Long> remaining(List<Long> sessions) {
        return sessions.stream()
                .distinct()
                .collect(Collectors.toMap(id -> id, id -> duties.remaining(id, machine.state(), now)));
    }

    private void tell(List<Long> heard, Collection<Map.Entry<Long, Long>> remaining) {
        if (serving && !heard.isEmpty()) {
            listener.get().heard(heard);
        }
        if (serving && !remaining.isEmpty()) {
            listener.get()
                    .remaining(remaining.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        }
    }

    /** Answers a question when a quorum has confirmed that this server leads. */
    private void confirm(Consumer<Long> answer) {
        reads.add(new Input.Read(reply -> {
            if (reply instanceof Reply.Current) {
                answer.accept((long) machine.applied());
            }
        }));
    }

    @Override
    public List<Input> inputs(long micros, boolean answers) {
        now = micros;
        for (Submitted<C, A> next = submitted.poll(); next != null; next = submitted.poll()) {
            if (serving) {
                Command command = protocol.encode(next.command());
                open.put(command, new Open<>(next.answered(), now));
                unsent.add(command);
            }
        }
        for (Runnable next = syncs.poll(); next != null; next = syncs.poll()) {
            if (serving) {
                contact.sync(next);
            }
        }
        if (leader.isPresent()) {
            send(leader.get());
        }
        boolean announcing = announces && leads();
        announces = false;
        if (announcing) {
            // Some protocols would only tell the others with the next command or heartbeat what is committed. The
            // messages
            // of a read tell them, too, and at once if there are no commands in the same turn.
            confirm(applied -> {});
        }
        List<Input> inputs = new ArrayList<>(reads);
        reads.clear();
        if (leads() && !answers && !announcing) {
            inputs.addAll(admitted.handOver(now));
        }
        return inputs;
    }

    private void send(NodeId to) {
        if (to.equals(self)) {
            unsent.forEach(admitted::add);
        } else {
            List<Command> part = new ArrayList<>();
            long bytes = 0;
            for (Command command : unsent) {
                part.add(command);
                bytes += command.name().length();
                if (bytes >= MESSAGE_BYTES) {
                    send(to, part);
                    part.clear();
                    bytes = 0;
                }
            }
            send(to, part);
        }
        unsent.clear();
        if (now >= contact.next(now)) {
            ask(to);
        }
    }

    private void send(NodeId to, List<Command> commands) {
        if (!commands.isEmpty()) {
            Kind.CLIENTS.begin(encoder).number(COMMANDS).all(commands, (out, command) -> out.bytes(command.name()));
            network.send(to, encoder.toBytes());
        }
    }

    /** Asks the leader whether it still leads, and reports the clients' signs of life. */
    private void ask(NodeId to) {
        long question = contact.ask(now);
        List<Long> alive = take(touched);
        List<Long> ending = take(asked);
        if (to.equals(self)) {
            List<Long> heard = hear(alive);
            Map<Long, Long> remaining = remaining(ending);
            confirm(applied -> {
                contact.confirmed(question, applied);
                tell(heard, remaining.entrySet());
            });
        } else {
            Kind.CLIENTS
                    .begin(encoder)
                    .number(QUESTION)
                    .number(question)
                    .all(alive, Encoder::number)
                    .all(ending, Encoder::number);
            network.send(to, encoder.toBytes());
        }
    }

    private static List<Long> take(Set<Long> sessions) {
        List<Long> taken = List.copyOf(sessions);
        taken.forEach(sessions::remove);
        return taken;
    }

    @Override
    public long turn(long micros) {
        now = micros;
        followLeader();
        contact.reached(machine.applied());
        serveIfPossible();
        listener.ifPresent(Listener::turnEnded);
        if (now >= resendAt || open.values().stream().limit(1).anyMatch(oldest -> now - oldest.since() > RETRY)) {
            sendAgain();
        }
        if (leader.isEmpty()) {
            return serving ? contact.confirmedAt() + patience : Long.MAX_VALUE;
        }
        long next = Math.min(resendAt, unsent.isEmpty() && !announces ? contact.next(now) : now);
        if (leads()) {
            if (now >= duties.next()) {
                duties.look(machine.state(), now, millis.getAsLong())
                        .forEach(command -> admitted.add(protocol.encode(command)));
            }
            next = Math.min(next, Math.min(duties.next(), admitted.next(now)));
        }
        return next;
    }

    private void followLeader() {
        ReplicaStatus present = status.get();
        if (present.leader().equals(leader) && present.term() == term) {
            return;
        }
        leader = present.leader();
        term = present.term();
        sendAgain();
        contact.askAgain();
        if (leads()) {
            duties.begin(now);
        } else if (leader.isPresent()) {
            admitted.clear();
        }
    }

    private void sendAgain() {
        resendAt = Long.MAX_VALUE;
        open.replaceAll((command, one) -> new Open<>(one.answered(), now));
        unsent.clear();
        unsent.addAll(open.keySet());
    }

    private void serveIfPossible() {
        if (serving && now - contact.confirmedAt() > patience) {
            interrupt("no contact with a leader for " + patience / 1000 + " ms");
        } else if (serving && machine.isLoading()) {
            interrupt("a snapshot replaces the state of this server");
        } else if (!serving && !preparing && !machine.isLoading() && listener.isPresent()) {
            preparing = true;
            contact.sync(() -> {
                preparing = false;
                serving = true;
                listener.get().serving(machine.state());
            });
        }
    }

    private void interrupt(String why) {
        serving = false;
        preparing = false;
        open.clear();
        unsent.clear();
        contact.clear();
        listener.ifPresent(clients -> clients.interrupted(why));
    }

    /** Hears what the replica applies. */
    private final class Applying implements AppliedState.Listener<S, Executed<C, A>> {
        @Override
        public void applied(Command command, Executed<C, A> executed, S state) {
            if (leads()) {
                duties.applied(executed, state, now);
            }
            announces |= leads() && !open.containsKey(command);
            if (!serving) {
                return;
            }
            listener.get().applied(executed.command(), executed.answer(), state);
            if (!open.containsKey(command)) {
                return;
            }
            if (protocol.isPremature(executed)) {
                resendAt = Math.min(resendAt, now + PAUSE);
            } else {
                open.remove(command).answered().accept(executed.answer());
            }
        }

        @Override
        public void restored(S state) {
            if (serving) {
                interrupt("a snapshot has replaced the state of this server");
            }
        }
    }
}
