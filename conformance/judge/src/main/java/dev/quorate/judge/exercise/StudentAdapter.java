package dev.quorate.judge.exercise;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.harness.search.StepLimit;
import dev.quorate.judge.ShownAsRaft;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.exercise.StudentNode.Sent;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Role;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Gives a student's node its timers, its disk and its state machine, and tells the judge what it does. The term, the
 * vote and the log count as stored after each call, so a restart that forgets them shows as a write.
 */
final class StudentAdapter implements Adapter, ShownAsRaft {
    /**
     * A log grows freely to this length, and then by one command in {@link #TICKS_PER_COMMAND} ticks. So even a leader
     * that repairs one entry with each heartbeat has enough time when the faults end.
     */
    private static final int SHORT_LOG = 80;

    private static final int TICKS_PER_COMMAND = 10;

    private final Host host;
    private final ExerciseStage stage;
    private final Hints hints;
    private final NodeId id;
    private final List<NodeId> nodes;
    private final StudentNode node;

    private Node state;
    private boolean hasHeardLeader;
    private int applied;
    private int ticksToElection;
    private int ticksSinceCommand;

    StudentAdapter(Host host, Constructor<? extends StudentNode> type, ExerciseStage stage, Hints hints)
            throws ReflectiveOperationException {
        this.host = host;
        this.stage = stage;
        this.hints = hints;
        id = new NodeId("n" + host.id());
        nodes = host.nodes().stream().map(peer -> new NodeId("n" + peer)).toList();
        StepLimit.reset();
        try {
            node = type.newInstance(id, nodes);
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            IllegalStateException thrown = new IllegalStateException(e.getCause());
            thrown.setStackTrace(studentsLines(e.getCause()));
            throw thrown;
        }
        run(() -> {});
        resetTimer();
    }

    @Override
    public Node state() {
        return state;
    }

    @Override
    public Optional<Message> message(Object letter) {
        return letter instanceof Sent sent ? Optional.of(sent.message()) : Optional.empty();
    }

    @Override
    public void tick() {
        ticksSinceCommand++;
        if (state.role() == Role.LEADER) {
            for (NodeId peer : nodes) {
                if (!peer.equals(id) && state.role() == Role.LEADER) {
                    call(new Event.SendAppendEntries(id, peer));
                }
            }
        } else if (hasTimer() && --ticksToElection == 0) {
            resetTimer();
            hasHeardLeader = false;
            call(new Event.Timeout(id));
        }
    }

    /** A leader may step down when it hears no majority. Followers that believe in it (§6) must then time out. */
    private boolean hasTimer() {
        return stage != ExerciseStage.REPLICATION
                || host.id() == 1
                || hasSteppedDown().get();
    }

    /** Whether any leader of this run has. */
    private AtomicBoolean hasSteppedDown() {
        return host.shared(AtomicBoolean.class, AtomicBoolean::new);
    }

    private void resetTimer() {
        // A leader may skip one heartbeat if it has just sent entries.
        ticksToElection = 3 + host.random().nextInt(4);
    }

    @Override
    public void propose(String command) {
        boolean isDue = state.log().size() < SHORT_LOG || ticksSinceCommand >= TICKS_PER_COMMAND;
        if (stage != ExerciseStage.ELECTIONS && isDue) {
            ticksSinceCommand = state.role() == Role.LEADER ? 0 : ticksSinceCommand;
            call(new Event.ClientRequest(id, new Command(command)));
        }
    }

    @Override
    public void restart() {
        applied = 0;
        resetTimer();
        call(new Event.Restart(id));
    }

    @Override
    public void receive(int from, Object letter) {
        if (letter instanceof Sent sent) {
            Message m = sent.message();
            step(new Event.Receive(id, m), () -> node.receive(sent.own()));
            hasHeardLeader |= m instanceof Message.AppendEntries && m.term() == state.currentTerm();
            boolean hasVoted =
                    m instanceof Message.RequestVote && state.votedFor().equals(Optional.of(m.from()));
            if (m.term() == state.currentTerm() && (hasVoted || m instanceof Message.AppendEntries)) {
                resetTimer();
            }
        }
    }

    private void call(Event event) {
        step(event, () -> node.call(event));
    }

    private void run(Runnable method) {
        StepLimit.reset();
        try {
            method.run();
            state = node.state();
        } catch (RuntimeException | Error e) {
            e.setStackTrace(studentsLines(e));
            throw e;
        }
    }

    private void step(Event event, Runnable method) {
        Node before = state;
        run(method);
        List<Sent> sent = node.takeSent();
        // A node that believes in a leader may disregard a candidate (§6).
        boolean mayDisregard = (hasHeardLeader || before.role() == Role.LEADER)
                && event instanceof Event.Receive receive
                && receive.message() instanceof Message.RequestVote m
                && m.term() >= before.currentTerm();
        if (!mayDisregard || !state.equals(before)) {
            hints.compare(nodes, before, event, state, sent);
        }
        store(before);
        if (before.role() == Role.LEADER && state.role() != Role.LEADER) {
            hasSteppedDown().set(true);
        }
        if (state.role() == Role.LEADER && before.role() != Role.LEADER) {
            // The judge learns of a leader from its messages, and a student's leader may wait before it sends any.
            host.send(host.id(), "leads", new RaftFacts.Heartbeat(state.currentTerm(), 0));
        }
        sent.forEach(each -> host.send(number(each.message().to()), each, summary(each.message())));
        while (applied < state.commitIndex()) {
            String command = entry(state.log().get(applied++)).command();
            if (!command.isEmpty()) {
                host.applied(applied, command);
            }
        }
    }

    /** The judge names the first line of a stack, and that should be the student's. */
    private static StackTraceElement[] studentsLines(Throwable thrown) {
        StackTraceElement[] stack = thrown.getStackTrace();
        // Chance decides in which call a stack overflows. The calls in its lower half are the recursion itself.
        return Arrays.stream(stack)
                .skip(thrown instanceof StackOverflowError ? stack.length / 2 : 0)
                .filter(frame -> !frame.getClassName().contains(".") && frame.getLineNumber() > 0)
                .filter(frame -> !Exercise.isGiven(frame.getFileName()))
                .toArray(StackTraceElement[]::new);
    }

    private void store(Node before) {
        if (before.currentTerm() != state.currentTerm() || !before.votedFor().equals(state.votedFor())) {
            int vote = state.votedFor().map(StudentAdapter::number).orElse(0);
            host.stored(new RaftFacts.StoreTerm(state.currentTerm(), vote));
        }
        if (!before.log().equals(state.log())) {
            int kept = Arrays.mismatch(before.log().toArray(), state.log().toArray());
            List<Entry> rest = entries(state.log().subList(kept, state.log().size()));
            host.stored(new RaftFacts.StoreLog(kept + 1L, rest));
        }
    }

    private static Summary summary(Message message) {
        if (message instanceof Message.RequestVote m) {
            return new RaftFacts.RequestVote(m.term(), m.lastLogIndex(), m.lastLogTerm());
        } else if (message instanceof Message.RequestVoteReply m) {
            return m.granted() ? new RaftFacts.Vote(m.term()) : new Summary.Other("NoVote term " + m.term());
        } else if (message instanceof Message.AppendEntries m) {
            return new RaftFacts.AppendEntries(
                    m.term(), m.prevLogIndex(), m.prevLogTerm(), entries(m.entries()), m.leaderCommit());
        }
        Message.AppendEntriesReply m = (Message.AppendEntriesReply) message;
        return m.success()
                ? new RaftFacts.Ack(m.term(), m.matchIndex())
                : new Summary.Other("Refusal term " + m.term() + ", matchIndex " + m.matchIndex());
    }

    static List<Entry> entries(List<dev.quorate.raft.Entry> entries) {
        return entries.stream().map(StudentAdapter::entry).toList();
    }

    private static Entry entry(dev.quorate.raft.Entry entry) {
        String command = entry.command().name();
        return command.equals(StudentNode.NO_OP) ? Entry.noOp(entry.term()) : Entry.of(entry.term(), command);
    }

    private static int number(NodeId node) {
        return Integer.parseInt(node.name().substring(1));
    }
}
