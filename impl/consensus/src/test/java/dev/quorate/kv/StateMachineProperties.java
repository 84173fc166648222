package dev.quorate.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Answer.Expired;
import dev.quorate.kv.Entry.Register;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Entry.Restore;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;

/** Properties that hold for any log, in whatever order and however often it contains the clients' commands. */
class StateMachineProperties {
    private static final int SESSIONS = 3;

    private final StateMachine machine = new StateMachine(SESSIONS);

    @Property
    void condensedCommandsLeadToTheSameState(
            @ForAll("logs") List<Entry> log,
            @ForAll @IntRange(max = 40) int cut,
            @ForAll @IntRange(max = 40) int again) {
        List<Command> commands = log.stream().map(Entry::command).toList();
        State all = machine.applyAll(machine.initial(), commands);

        List<Command> head = commands.subList(0, Math.min(cut, commands.size()));
        List<Command> condensed = new ArrayList<>(machine.condense(head));
        assertTrue(condensed.size() <= head.size(), "no more commands than there were");
        // Condense again on the way, like a log that is compacted repeatedly.
        List<Command> tail = commands.subList(head.size(), commands.size());
        int more = Math.min(again, tail.size());
        condensed.addAll(tail.subList(0, more));
        List<Command> twice = new ArrayList<>(machine.condense(condensed));
        twice.addAll(tail.subList(more, tail.size()));

        assertEquals(all, machine.applyAll(machine.initial(), twice));
    }

    @Property
    void equalStatesHaveEqualTexts(@ForAll("logs") List<Entry> log) {
        State s = machine.initial();
        State t = machine.initial();
        for (Entry entry : log) {
            s = machine.apply(s, entry.command()).state();
            // The same state, but written and parsed again before each command.
            t = machine.apply(((Restore) Entry.read(new Restore(t).command()).orElseThrow()).state(), entry.command())
                    .state();
            assertEquals(s, t);
            assertEquals(new Restore(s).command(), new Restore(t).command());
        }
    }

    /** Compares with a plain store that remembers every request it has executed. */
    @Property
    void aRequestTakesEffectOnceAndHasOneAnswer(@ForAll("logs") List<Entry> log) {
        Store store = Store.EMPTY;
        Map<List<Long>, Answer> executed = new HashMap<>();
        Set<Long> expired = new HashSet<>();
        State s = machine.initial();
        for (Entry entry : log) {
            StateMachine.Applied applied = machine.apply(s, entry.command());
            if (entry instanceof Request q) {
                List<Long> name = List.of(q.session(), q.sequence());
                if (applied.answer() instanceof Done done) {
                    if (executed.containsKey(name)) {
                        Statistics.label("answers").collect("again");
                        assertEquals(executed.get(name), done, () -> "the answer to " + q);
                    } else {
                        Store.Executed now = store.execute(q.operation());
                        store = now.store();
                        assertEquals(new Done(s.applied() + 1, now.outcome()), done, () -> "the answer to " + q);
                        executed.put(name, done);
                    }
                    assertTrue(!expired.contains(q.session()), () -> q + " is of a session that has expired");
                } else if (applied.answer() instanceof Expired && q.session() <= s.registered()) {
                    Statistics.label("answers").collect("expired");
                    expired.add(q.session());
                }
            }
            s = applied.state();
            assertEquals(store, s.store(), () -> "the store after " + entry);
        }
        Statistics.label("answers").coverage(coverage -> {
            coverage.check("again").count(count -> count > 100);
            coverage.check("expired").count(count -> count > 100);
        });
    }

    /** Models the sessions as a list: a session that is used moves to the end, and the first one expires. */
    @Property
    void theLeastRecentlyUsedSessionExpires(@ForAll("logs") List<Entry> log) {
        LinkedHashSet<Long> alive = new LinkedHashSet<>();
        long registered = 0;
        State s = machine.initial();
        for (Entry entry : log) {
            if (entry instanceof Register) {
                alive.add(++registered);
                if (alive.size() > SESSIONS) {
                    alive.remove(alive.iterator().next());
                }
            } else if (entry instanceof Request q && alive.remove(q.session())) {
                alive.add(q.session());
            }
            s = machine.apply(s, entry.command()).state();
            assertEquals(Set.copyOf(alive), s.sessions().keySet(), () -> "the sessions after " + entry);
        }
    }

    @Provide
    static Arbitrary<List<Entry>> logs() {
        Arbitrary<Entry> requests = Combinators.combine(
                        Arbitraries.longs().between(1, 6), Arbitraries.longs().between(1, 3))
                // The operation depends only on the numbers, because equal numbers mean the same request.
                .as((session, sequence) -> new Request(session, sequence, operation(session, sequence)));
        return Arbitraries.frequencyOf(Tuple.of(1, Arbitraries.of("a", "b").map(Register::new)), Tuple.of(4, requests))
                .list()
                .ofMaxSize(40);
    }

    private static Operation operation(long session, long sequence) {
        String key = sequence % 2 == 0 ? "x" : "y";
        return switch ((int) (session * 3 + sequence) % 5) {
            case 0 -> new Get(key);
            case 1 -> new Delete(key);
            case 2 -> new CompareAndSet(key, Optional.empty(), session + "." + sequence);
            default -> new Put(key, session + "." + sequence);
        };
    }
}
