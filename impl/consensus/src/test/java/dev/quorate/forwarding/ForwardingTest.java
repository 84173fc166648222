package dev.quorate.forwarding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The models have one session. This is about more. */
class ForwardingTest {
    private static final NodeId LEADER = new NodeId("1");
    private static final NodeId FOLLOWER = new NodeId("2");

    private final Forwarding core = new Forwarding(4);
    private final List<Message> sent = new ArrayList<>();
    private Node node = core.initial(LEADER);

    private void take(Event event) {
        Step<Node, Message> step = core.step(node, event);
        node = step.state();
        sent.addAll(step.messages());
    }

    @Test
    void aLateSignOfLifeOfOneSessionDoesNotEndAnother() {
        View view = new View(
                5,
                new View.Keeper(1, 1),
                Map.of(1L, new View.Session(1, 4), 2L, new View.Session(2, 8)),
                new View.Silences(0, Map.of()));
        take(new Event.Learn(LEADER, Optional.of(LEADER), 1));
        // The end of session 1 is decided at time 5, and never committed.
        for (long now = 0; now < 20; now++) {
            take(new Event.Look(LEADER, now, view, 0, List.of()));
            Set<Long> signs = now < 5 ? Set.of(2L) : Set.of(1L, 2L);
            take(new Event.Receive(LEADER, new Message.Question(FOLLOWER, LEADER, 7, now + 1, signs, Set.of())));
            take(new Event.Hear(LEADER, now, view));
        }
        assertEquals(
                List.of(new Message.Decide(new Decision.Expire(1, 1, 1))),
                sent.stream().filter(Message.Decide.class::isInstance).toList());
    }

    /** The leader runs for two ticks between pauses of 100. The client of session 2 is heard after every second pause. */
    @Test
    void pausesEndNoLivingSessionAndKeepNoDeadOne() {
        View view = new View(
                5,
                new View.Keeper(1, 1),
                Map.of(1L, new View.Session(1, 4), 2L, new View.Session(2, 4)),
                new View.Silences(0, Map.of()));
        take(new Event.Learn(LEADER, Optional.of(LEADER), 1));
        for (long pauses = 0; pauses < 10; pauses++) {
            long now = 102 * pauses;
            take(new Event.Look(LEADER, now, view, pauses == 0 ? 0 : 100, List.of()));
            take(new Event.Look(LEADER, now + 1, view, 0, List.of()));
            if (pauses % 2 == 0) {
                take(new Event.Receive(LEADER, new Message.Question(FOLLOWER, LEADER, 7, now, Set.of(2L), Set.of())));
            }
            take(new Event.Look(LEADER, now + 2, view, 0, List.of()));
            assertEquals(pauses < 3 ? List.of() : List.of(new Message.Decide(new Decision.Expire(1, 1, 1))), sent);
        }
    }

    @Test
    void manySessionsAreRenewedByFewEntries() {
        Map<Long, View.Session> sessions = new HashMap<>();
        Map<Long, Long> silent = new HashMap<>();
        for (long x = 0; x < 60_000; x++) {
            sessions.put(x, new View.Session(x, 100));
            silent.put(x, 0L);
        }
        View view = new View(5, new View.Keeper(1, 1), sessions, new View.Silences(0, silent));
        take(new Event.Learn(LEADER, Optional.of(LEADER), 1));
        take(new Event.Receive(LEADER, new Message.Question(FOLLOWER, LEADER, 7, 1, sessions.keySet(), Set.of())));
        for (int size : List.of(50_000, 10_000)) {
            take(new Event.Hear(LEADER, 0, view));
            take(new Event.Look(LEADER, 0, view, 0, List.of()));
            take(new Event.Hear(LEADER, 0, view));
            assertEquals(1, sent.size());
            Set<Long> renewed = ((Decision.Renew) ((Message.Decide) sent.remove(0)).decision()).sessions();
            assertEquals(size, renewed.size());
            renewed.forEach(silent::remove);
        }
        take(new Event.Hear(LEADER, 0, view));
        assertEquals(Message.Confirm.class, sent.get(0).getClass());
    }
}
