package dev.quorate.forwarding;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.forwarding.Decision.Checkpoint;
import dev.quorate.forwarding.Decision.Chore;
import dev.quorate.forwarding.Decision.Expire;
import dev.quorate.forwarding.Decision.Renew;
import dev.quorate.forwarding.Decision.TakeOver;
import dev.quorate.forwarding.Message.Abandon;
import dev.quorate.forwarding.Message.Answer;
import dev.quorate.forwarding.Message.Confirm;
import dev.quorate.forwarding.Message.Confirmation;
import dev.quorate.forwarding.Message.Decide;
import dev.quorate.forwarding.Message.Forward;
import dev.quorate.forwarding.Message.Propose;
import dev.quorate.forwarding.Message.Question;
import dev.quorate.forwarding.Message.Release;
import dev.quorate.forwarding.Message.Remaining;
import dev.quorate.forwarding.Message.Serving;
import dev.quorate.forwarding.Node.Asked;
import dev.quorate.forwarding.Node.Duties;
import dev.quorate.forwarding.Node.Goal;
import dev.quorate.forwarding.Node.Reads;
import dev.quorate.forwarding.Node.Timer;
import dev.quorate.forwarding.Node.Writes;
import dev.quorate.forwarding.View.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.pcollections.PSet;
import org.pcollections.TreePSet;

/**
 * What a server does between its clients and the replicated log. It forwards their commands to the leader until it has
 * applied them. It releases a read when it has caught up with the leader's answer to a question. The questions also carry
 * the clients' signs of life, and the leader ends the sessions that stay silent.
 *
 * <p>Read it beside {@code specs/forwarding/Forwarding.tla}: actions and helpers have the same names as in the spec, in
 * the same order, and the spec says why each is safe. In each method, {@code n} is the node, {@code s} is its state, and
 * {@code v} is what it knows of the replicated state.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class Forwarding implements Protocol<Node, Event, Message> {
    /** The most sessions in a renewal, so that it fits into a log entry. The others wait for the next one. */
    private static final int MAX_RENEWED = 50_000;

    private final long contactTimeout;

    /** @param contactTimeout how long a server without contact to a leader serves its clients, in the unit of the clock */
    public Forwarding(long contactTimeout) {
        this.contactTimeout = contactTimeout;
    }

    @Override
    public Node initial(NodeId node) {
        return new Node(0, Optional.empty(), 0, false, Writes.NONE, Reads.NONE, Duties.NONE);
    }

    @Override
    public Step<Node, Message> step(Node s, Event event) {
        NodeId n = event.node();
        return switch (event) {
            case Event.Apply e -> apply(s, e.command(), e.premature());
            case Event.Submit e -> submit(n, s, e.commands());
            case Event.Resend _ -> resend(n, s);
            case Event.Ask e -> ask(n, s, e.now(), e.signs(), e.wanted());
            case Event.Interrupt _ -> interrupt(s);
            case Event.Advance e -> advance(s, e.now(), e.applied());
            case Event.Learn e -> learn(n, s, e.leader(), e.term());
            case Event.Restart e -> restart(e.life());
            case Event.Hear e -> hear(n, s, e.now(), e.view());
            case Event.Confirmed e -> confirmed(n, s, e.confirm(), e.view());
            case Event.Look e -> look(n, s, e.now(), e.view(), e.pause(), e.chores());
            case Event.RecordSilence e -> recordSilence(n, s, e.now(), e.view());
            case Event.Receive receive -> receive(n, s, receive.message());
        };
    }

    /** Whether a decision takes effect. Every state machine asks this when it applies one. */
    public static boolean isValid(Decision d, View v) {
        return switch (d) {
            case TakeOver _ -> isNextKeeper(d, v);
            case Checkpoint c -> isOfKeeper(d, v) && c.clock() > v.silences().clock();
            case Renew r -> isOfKeeper(d, v) && isAnySilent(v, r.sessions());
            case Expire e -> isOfKeeper(d, v) && hasStamp(v, e.session(), e.stamp());
            default -> isOfKeeper(d, v);
        };
    }

    /** Whether a leader has applied its own takeover, and no later one. */
    public static boolean isKeeper(Node s, View v) {
        return v.keeper().term() == s.term();
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    /** Each number is given once, so a former keeper never returns. */
    private static boolean isNextKeeper(Decision d, View v) {
        return d.keeper() == v.keeper().number() + 1;
    }

    /** Whether no other leader has taken over since a decision was made. */
    private static boolean isOfKeeper(Decision d, View v) {
        return d.keeper() == v.keeper().number();
    }

    private static boolean hasStamp(View v, long x, long stamp) {
        Session session = v.sessions().get(x);
        return session != null && session.stamp() == stamp;
    }

    private static boolean isAnySilent(View v, Set<Long> sessions) {
        return sessions.stream().anyMatch(v.silences().since()::containsKey);
    }

    private static Set<Message> toLeader(NodeId n, Node s, List<Command> commands) {
        return s.leader().isEmpty() || commands.isEmpty()
                ? Set.of()
                : Set.of(new Forward(n, s.leader().get(), commands));
    }

    private static Set<Message> forwardAgain(NodeId n, Node s) {
        Set<Command> early = s.writes().early();
        return toLeader(
                n, s, s.writes().open().stream().filter(c -> !early.contains(c)).toList());
    }

    /** Whether a premature command waits for one that the node will never send, because an interruption has dropped it. */
    private static boolean isOrphan(Node s, Command c) {
        return s.writes().open().get(0).equals(c);
    }

    /** All signs of life that are not confirmed. So a question can stand for the earlier ones, which may be lost. */
    private static Set<Long> signs(List<Asked> asked) {
        return union(asked, Asked::signs);
    }

    private static boolean isForThisLife(Node s, Confirmation m) {
        return m.life() == s.life();
    }

    private boolean isOverdue(long at, long now) {
        return now - at > contactTimeout;
    }

    /** Others may know sooner than this node that it leads. */
    private static boolean mayLead(NodeId n, Optional<NodeId> leader) {
        return leader.isEmpty() || leader.get().equals(n);
    }

    /** The timer of a session, unless it is one of an earlier session with that id. */
    private static Optional<Timer> timerOf(Node s, long x, Session session) {
        return Optional.ofNullable(s.duties().timers().get(x)).filter(timer -> timer.stamp() == session.stamp());
    }

    /** Whether the leader has decided to end a session, and the decision may still take effect. */
    private static boolean isEnding(Node s, View v, long x) {
        Timer timer = s.duties().timers().get(x);
        return timer != null && timer.ending() && hasStamp(v, x, timer.stamp());
    }

    /**
     * Suppose that a session of 10 s was silent for 9 s, and a sign of life is confirmed without a word to the log. The next
     * keeper would end it after 1 s. See the model {@code forwarding/no-renewal}.
     */
    private static boolean needsRenewal(View v, long x) {
        return v.silences().since().containsKey(x);
    }

    private static Set<Long> toRenew(View v, Set<Question> held) {
        return sorted(held.stream()
                .flatMap(q -> q.signs().stream())
                .filter(x -> needsRenewal(v, x))
                .distinct()
                .limit(MAX_RENEWED)
                .collect(Collectors.toSet()));
    }

    /** A sign of life waits while a decision against it can take effect: a predecessor's, its own, or a successor's. */
    private static boolean canHear(Node s, View v, Question q) {
        return q.signs().stream().allMatch(x -> isKeeper(s, v) && !isEnding(s, v, x) && !needsRenewal(v, x));
    }

    private static boolean isStillHeard(Confirm c, View v) {
        return c.question().signs().isEmpty() || c.keeper() == v.keeper().number();
    }

    /**
     * The silence that the log has recorded. Suppose that each keeper began at zero instead, and that the leader changes
     * every day. A dead client's lease of two days would never end. See the model {@code forwarding/timers-start-again}.
     */
    private static long inherited(View v, long x) {
        long clock = v.silences().clock();
        return clock - v.silences().since().getOrDefault(x, clock);
    }

    /**
     * The timer of a session now. It starts again after a sign of life, a takeover, and the leader's first pause in a
     * silence, because the client may have to connect again. Suppose that it did so after each pause, and that a backup
     * stalls the leader every night. A dead client's lease of two days would never end. So later pauses only do not count.
     */
    private static Timer timed(Node s, View v, long x, Session session, long now, long pause) {
        Optional<Timer> timer = timerOf(s, x, session);
        if (timer.isPresent() && timer.get().ending()) {
            return timer.get();
        } else if (s.duties().heard().contains(x)) {
            return new Timer(session.stamp(), now, false, false);
        } else if (timer.isEmpty()) {
            return new Timer(session.stamp(), now - inherited(v, x), false, false);
        }
        Timer t = timer.get();
        if (pause == 0) {
            return new Timer(t.stamp(), t.since(), now - t.since() > session.timeout(), t.excused());
        }
        long recorded = now - inherited(v, x);
        return new Timer(t.stamp(), t.excused() ? Math.min(t.since() + pause, recorded) : recorded, false, true);
    }

    /** Timers are valid for one term. */
    private static Duties dutiesIn(NodeId n, Node s, Optional<NodeId> leader, long term) {
        Duties kept = term == s.term() ? s.duties() : Duties.NONE;
        return new Duties(
                mayLead(n, leader) ? s.duties().held() : Set.of(), kept.heard(), kept.renewing(), kept.timers());
    }

    private static Node interrupted(Node s) {
        Reads reads =
                new Reads(s.reads().question(), List.of(), List.of(), s.reads().contact());
        return s.withServing(false).with(Writes.NONE).with(reads);
    }

    /** Clients choose their commands and the numbers of their leases, and could give all of them one hash code. */
    private static <T extends Comparable<T>> PSet<T> sorted(Set<T> set) {
        return set instanceof TreePSet<T> already ? already : TreePSet.from(set);
    }

    private static Set<Long> union(List<Asked> asked, Function<Asked, Set<Long>> part) {
        Set<Long> all = new LinkedHashSet<>();
        asked.forEach(q -> all.addAll(part.apply(q)));
        return Collections.unmodifiableSet(all);
    }

    /** How many elements at the start of a list pass a test. */
    private static <T> int leading(List<T> list, Predicate<T> test) {
        int count = 0;
        while (count < list.size() && test.test(list.get(count))) {
            count++;
        }
        return count;
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The actions: one method for each event at a node. First those of every server.

    private static Step<Node, Message> submit(NodeId n, Node s, List<Command> commands) {
        if (!s.serving()) {
            return Step.to(s);
        }
        List<Command> open = PersistentList.from(s.writes().open()).plusAll(commands);
        return new Step<>(s.with(new Writes(open, s.writes().early())), toLeader(n, s, commands));
    }

    private static Step<Node, Message> resend(NodeId n, Node s) {
        return new Step<>(s, forwardAgain(n, s));
    }

    private static Step<Node, Message> apply(Node s, Command c, boolean premature) {
        if (premature && !isOrphan(s, c)) {
            return Step.to(s);
        }
        PersistentList<Command> open = PersistentList.from(s.writes().open());
        Set<Command> early = s.writes().early();
        if (open.get(0).equals(c)) {
            open = open.after(1);
        } else {
            early = sorted(early).plus(c);
        }
        while (!early.isEmpty() && early.contains(open.get(0))) {
            early = sorted(early).minus(open.get(0));
            open = open.after(1);
        }
        return Step.sending(s.with(new Writes(open, early)), premature ? new Abandon(c) : new Answer(c));
    }

    /** A node that serves nobody forgets old questions. */
    private Step<Node, Message> ask(NodeId n, Node s, long now, Set<Long> signs, Set<Long> wanted) {
        if (s.leader().isEmpty()) {
            return Step.to(s);
        }
        Reads r = s.reads();
        long number = r.question() + 1;
        List<Asked> asked = new ArrayList<>(r.asked());
        asked.removeIf(q -> !s.serving() && isOverdue(q.at(), now));
        asked.add(new Asked(number, now, signs, wanted));
        return Step.sending(
                s.with(new Reads(number, List.copyOf(asked), r.goals(), r.contact())),
                new Question(n, s.leader().get(), s.life(), number, signs(asked), union(asked, Asked::wanted)));
    }

    private static Step<Node, Message> interrupt(Node s) {
        return new Step<>(interrupted(s), s.serving() ? Set.of(new Serving(false)) : Set.of());
    }

    /** Without contact, the node sends its clients away. Otherwise it releases reads, or begins to serve. */
    private Step<Node, Message> advance(Node s, long now, long applied) {
        Reads r = s.reads();
        boolean overdue = isOverdue(r.contact(), now);
        int reached = leading(r.goals(), goal -> goal.index() <= applied);
        if (overdue && s.serving()) {
            return interrupt(s);
        } else if (reached == 0) {
            return Step.to(s);
        }
        Node t = s.with(new Reads(
                r.question(), r.asked(), PersistentList.from(r.goals()).after(reached), r.contact()));
        if (overdue) {
            return Step.to(t);
        }
        Message news = s.serving() ? new Release(r.goals().get(reached - 1).number()) : new Serving(true);
        return Step.sending(t.withServing(true), news);
    }

    private static Step<Node, Message> learn(NodeId n, Node old, Optional<NodeId> leader, long term) {
        Node s = new Node(
                old.life(), leader, term, old.serving(), old.writes(), old.reads(), dutiesIn(n, old, leader, term));
        return new Step<>(s, forwardAgain(n, s));
    }

    private static Step<Node, Message> restart(long life) {
        return Step.to(new Node(life, Optional.empty(), 0, false, Writes.NONE, Reads.NONE, Duties.NONE));
    }

    // The actions of a leader.

    /**
     * The leader takes the signs of life in the questions, and asks the log whether it still leads. Only one renewal is on
     * its way at a time. With one for each session, 20,000 clients would fill the log after each change of leader.
     */
    private static Step<Node, Message> hear(NodeId n, Node s, long now, View v) {
        if (!s.leader().equals(Optional.of(n))) {
            return Step.to(s);
        }
        List<Question> ready =
                s.duties().held().stream().filter(q -> canHear(s, v, q)).toList();
        boolean mayRenew = isKeeper(s, v) && !isAnySilent(v, s.duties().renewing());
        if (ready.isEmpty() && !mayRenew) {
            return Step.to(s);
        }
        Set<Question> held = new LinkedHashSet<>(s.duties().held());
        PSet<Long> heard = sorted(s.duties().heard());
        for (Question q : ready) {
            held.remove(q);
            heard = heard.plusAll(q.signs());
        }
        Set<Long> renewing = mayRenew ? toRenew(v, held) : s.duties().renewing();
        Node t = s.with(new Duties(
                Collections.unmodifiableSet(held), heard, renewing, s.duties().timers()));
        Set<Message> toLog = new LinkedHashSet<>();
        if (mayRenew && !renewing.isEmpty()) {
            toLog.add(new Decide(new Renew(v.keeper().number(), renewing)));
        }
        for (Question q : ready) {
            Map<Long, Long> remaining = new HashMap<>();
            for (long x : q.wanted()) {
                Session session = v.sessions().get(x);
                if (session != null) {
                    remaining.put(x, timed(t, v, x, session, now, 0).since() - now + session.timeout());
                }
            }
            toLog.add(new Confirm(q, v.keeper().number(), Collections.unmodifiableMap(remaining)));
        }
        return new Step<>(t, toLog);
    }

    private static Step<Node, Message> confirmed(NodeId n, Node s, Confirm c, View v) {
        Question q = c.question();
        return isStillHeard(c, v)
                ? Step.sending(s, new Confirmation(n, q.from(), q.life(), q.number(), v.applied(), c.remaining()))
                : Step.to(s);
    }

    /** The leader takes over, or as the keeper ends the silent sessions and tidies up. */
    private static Step<Node, Message> look(NodeId n, Node s, long now, View v, long pause, List<Command> chores) {
        if (!s.leader().equals(Optional.of(n))) {
            return Step.to(s);
        }
        long keeper = v.keeper().number();
        Map<Long, Timer> timers = new HashMap<>();
        Set<Message> due = new LinkedHashSet<>();
        if (isKeeper(s, v)) {
            v.sessions().forEach((x, session) -> {
                Timer timer = timed(s, v, x, session, now, pause);
                timers.put(x, timer);
                if (timer.ending() && !isEnding(s, v, x)) {
                    due.add(new Decide(new Expire(keeper, x, timer.stamp())));
                }
            });
            chores.forEach(c -> due.add(new Decide(new Chore(keeper, c))));
        } else {
            due.add(new Decide(new TakeOver(keeper + 1, s.term())));
        }
        Set<Long> renewing = isKeeper(s, v) ? s.duties().renewing() : Set.of();
        return new Step<>(
                s.with(new Duties(s.duties().held(), Set.of(), renewing, Collections.unmodifiableMap(timers))), due);
    }

    /** The keeper tells the log how far the timers of the silent sessions have come. */
    private static Step<Node, Message> recordSilence(NodeId n, Node s, long now, View v) {
        if (!s.leader().equals(Optional.of(n)) || !isKeeper(s, v)) {
            return Step.to(s);
        }
        long clock = v.silences().clock();
        for (Map.Entry<Long, Long> silent : v.silences().since().entrySet()) {
            Optional<Timer> timer = timerOf(s, silent.getKey(), v.sessions().get(silent.getKey()));
            if (timer.isPresent()) {
                clock = Math.max(clock, silent.getValue() + now - timer.get().since());
            }
        }
        return clock > v.silences().clock()
                ? Step.sending(s, new Decide(new Checkpoint(v.keeper().number(), clock)))
                : Step.to(s);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Message handlers.

    private static Step<Node, Message> handleForward(NodeId n, Node s, Forward m) {
        return mayLead(n, s.leader()) ? Step.sending(s, new Propose(m.commands())) : Step.to(s);
    }

    /**
     * The leader holds the question until it can hear it. Its signs of life count at once, so that one session that is
     * ending cannot make the others expire.
     */
    private static Step<Node, Message> handleQuestion(NodeId n, Node s, Question m) {
        if (!mayLead(n, s.leader())) {
            return Step.to(s);
        }
        Duties d = s.duties();
        Set<Question> held = new LinkedHashSet<>(d.held());
        held.add(m);
        return Step.to(s.with(new Duties(
                Collections.unmodifiableSet(held), sorted(d.heard()).plusAll(m.signs()), d.renewing(), d.timers())));
    }

    /** An answer also stands for the earlier questions. The contact counts from the question, because it may be old. */
    private static Step<Node, Message> handleConfirmation(Node s, Confirmation m) {
        Reads r = s.reads();
        int count = leading(r.asked(), q -> q.number() <= m.number());
        if (!isForThisLife(s, m) || count == 0) {
            return Step.to(s);
        }
        Asked last = r.asked().get(count - 1);
        List<Goal> goals = PersistentList.from(r.goals()).plus(new Goal(last.number(), m.index()));
        List<Asked> asked = List.copyOf(r.asked().subList(count, r.asked().size()));
        return new Step<>(
                s.with(new Reads(r.question(), asked, goals, last.at())),
                m.remaining().isEmpty() ? Set.of() : Set.of(new Remaining(m.remaining())));
    }

    private static Step<Node, Message> receive(NodeId n, Node s, Message m) {
        if (m instanceof Forward forward) {
            return handleForward(n, s, forward);
        } else if (m instanceof Question question) {
            return handleQuestion(n, s, question);
        }
        return handleConfirmation(s, (Confirmation) m);
    }
}
