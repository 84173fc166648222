package dev.quorate.suite.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.simulation.HistoryObserver;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.ReplicatedMachine;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.Models;
import dev.quorate.histories.SearchLimits;
import dev.quorate.histories.Verdict;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Entry;
import dev.quorate.kv.Entry.Restore;
import dev.quorate.kv.State;
import dev.quorate.kv.StateMachine.Applied;
import dev.quorate.suite.paxos.MultiPaxosCompleteBinding;
import dev.quorate.suite.raft.RaftBinding;
import dev.quorate.suite.zab.ZabCompleteBinding;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that sessions keep the store linearizable despite crashes and snapshots. */
@Tag("long")
class SessionsSimulationTest {
    private static final ReplicatedMachine TWO = ReplicatedMachine.of(2);

    /** Counts events that must happen in a useful simulation. */
    private static final class Seen {
        private final LongAdder answersAgain = new LongAdder();
        private final LongAdder snapshotsWithSessions = new LongAdder();

        ReplicatedMachine watch(ReplicatedMachine machine) {
            return new ReplicatedMachine(
                    (s, command) -> {
                        Applied applied = machine.apply().apply(s, command);
                        look(s, command, applied);
                        return applied;
                    },
                    machine.condense());
        }

        private void look(State s, Command command, Applied applied) {
            if (applied.answer() instanceof Done done && done.index() <= s.applied()) {
                answersAgain.increment();
            } else if (Entry.read(command).orElse(null) instanceof Restore restore
                    && s.equals(ReplicatedMachine.INITIAL)
                    && !restore.state().sessions().isEmpty()) {
                snapshotsWithSessions.increment();
            }
        }
    }

    static Stream<Binding<?, ?, ?>> logs() {
        return Stream.of(new RaftBinding(), new MultiPaxosCompleteBinding(), new ZabCompleteBinding());
    }

    @ParameterizedTest
    @MethodSource("logs")
    void requestsTakeEffectOnceEvenIfSessionsExpire(Binding<?, ?, ?> binding) {
        Seen seen = new Seen();
        HistoryObserver<?, ?, ?> clients = new HistoryObserver<>("the history");
        Result result = simulate(binding, seen.watch(TWO), 1, 40_000, clients);

        assertEquals(Optional.empty(), result.violation(), () -> "a property of " + binding.spec());
        assertEquals(Verdict.YES, verdict(clients), () -> "the clients of " + binding.spec());
        long expired = result.statistics().of("requests of a session that had expired");
        assertTrue(expired > 20, () -> "sessions expire: " + expired);
        assertTrue(seen.answersAgain.sum() > 20, () -> "requests are repeated: " + seen.answersAgain);
        assertTrue(seen.snapshotsWithSessions.sum() > 20, () -> "snapshots: " + seen.snapshotsWithSessions);
    }

    @Test
    void withoutSnapshotsEveryCommandIsApplied() {
        Seen seen = new Seen();
        Options options = options(Profile.CHAOS.with(Setting.SNAPSHOTS, 0), 1, 20_000);
        Simulator.simulate(
                new RaftBinding().world(options.constants()),
                options,
                seen.watch(TWO),
                new Observer<>() {},
                line -> {});
        assertEquals(0, seen.snapshotsWithSessions.sum());
    }

    @Test
    void clientsNoticeThatThereAreNoSessions() {
        HistoryObserver<?, ?, ?> clients = new HistoryObserver<>("the history");
        simulate(new RaftBinding(), ReplicatedMachine.of(0), 1, 200_000, clients);
        assertEquals(Verdict.NO, verdict(clients), "requests take effect twice");
    }

    private static Result simulate(
            Binding<?, ?, ?> binding,
            ReplicatedMachine machine,
            long seed,
            long steps,
            HistoryObserver<?, ?, ?> clients) {
        return simulateTyped(binding, machine, seed, steps, clients);
    }

    @SuppressWarnings("unchecked") // The clients' history does not use the protocol's types.
    private static <S, E, M> Result simulateTyped(
            Binding<S, E, M> binding,
            ReplicatedMachine machine,
            long seed,
            long steps,
            HistoryObserver<?, ?, ?> clients) {
        Profile busy = Profile.CHAOS.with(Setting.THINK, 30).with(Setting.CLIENT_TIMEOUT, 100);
        Options options = options(busy, seed, steps);
        World<S, E, M, ?> world = binding.world(options.constants());
        return Simulator.simulate(world, options, machine, (Observer<S, E, M>) clients, line -> {});
    }

    private static Options options(Profile profile, long seed, long steps) {
        return new Options(3, seed, steps, 5000, Optional.empty(), profile, ReadMode.LOG);
    }

    private static Verdict verdict(HistoryObserver<?, ?, ?> clients) {
        return new Checker(
                        Models.named("key-value"),
                        Consistency.LINEARIZABLE,
                        SearchLimits.standard(),
                        true,
                        Optional.empty())
                .check(clients.history())
                .verdict();
    }
}
