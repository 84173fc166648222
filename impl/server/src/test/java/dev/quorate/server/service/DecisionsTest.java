package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.quorate.core.Command;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Submission;
import dev.quorate.forwarding.Decision;
import dev.quorate.forwarding.Decision.Chore;
import dev.quorate.forwarding.Decision.Expire;
import dev.quorate.forwarding.Decision.TakeOver;
import dev.quorate.forwarding.View;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.zookeeper.Transaction;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both state machines obey only the last leader that has taken over. Every state here goes through a snapshot. */
class DecisionsTest {
    /** ZooKeeper's id for a session that the second entry opens. */
    private static final long SESSION = 2;

    /** A state machine in which the first keeper has taken over, and a session is open. */
    static final class Log<S> {
        private final ClientMachine<?, ?, S> machine;
        private final Command close;
        private final Command[] again;
        private S state;

        /** @param again give the id of the session to another one, or move it */
        Log(ClientMachine<?, ?, S> machine, Command open, Command close, Command... again) throws IOException {
            this.machine = machine;
            this.close = close;
            this.again = again;
            state = machine.initial();
            decide(new TakeOver(1, 10));
            apply(open);
        }

        void apply(Command... commands) throws IOException {
            for (Command command : commands) {
                S next = machine.apply(state, command).state();
                state = EtcdMachineTest.copy(machine, next);
                assertEquals(next, state);
            }
        }

        void decide(Decision decision) throws IOException {
            apply(CommandFormat.DECISIONS.write(decision));
        }

        View view() {
            return machine.view(state, 0, 0);
        }

        Expire expiry(long keeper) {
            return new Expire(keeper, SESSION, view().sessions().get(SESSION).stamp());
        }

        long digestWith(long keeper, long term) {
            return machine.summary(machine.keep(state, keeper, term)).digest();
        }

        void assertSessions(Long... ids) {
            assertEquals(Set.of(ids), view().sessions().keySet());
        }

        @Override
        public String toString() {
            return machine.getClass().getSimpleName();
        }
    }

    private static Command etcd(Request request) {
        return EtcdMachine.COMMANDS.write(new Submission(0, 0, request));
    }

    static Stream<Log<?>> logs() throws IOException {
        Command grant = etcd(new Request.Grant(SESSION, 4));
        Command revoke = etcd(new Request.Revoke(SESSION));
        return Stream.of(
                new Log<>(new EtcdMachine(), grant, revoke, revoke, grant),
                new Log<>(
                        new TreeMachine(),
                        TreeMachine.COMMANDS.write(new Transaction.OpenSession("secret", 4000)),
                        TreeMachine.COMMANDS.write(new Transaction.CloseSession(SESSION, SESSION)),
                        TreeMachine.COMMANDS.write(new Transaction.MoveSession(SESSION, "secret", 4000, 1))));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void onlyTheLastKeeperEndsASession(Log<?> log) throws IOException {
        assertEquals(
                log.machine instanceof TreeMachine ? 4_200_000 : 4_000_000,
                log.view().sessions().get(SESSION).timeout());
        log.decide(new TakeOver(2, 11));
        log.decide(log.expiry(1));
        log.assertSessions(SESSION);
        log.decide(log.expiry(2));
        log.assertSessions();
    }

    @ParameterizedTest
    @MethodSource("logs")
    void onlyTheLastKeeperTidiesUp(Log<?> log) throws IOException {
        log.decide(new TakeOver(2, 11));
        log.decide(new Chore(1, log.close));
        log.assertSessions(SESSION);
        log.decide(new Chore(2, log.close));
        log.assertSessions();
    }

    @ParameterizedTest
    @MethodSource("logs")
    void aTakeoverThatIsInTheLogAgainBringsNoKeeperBack(Log<?> log) throws IOException {
        log.decide(new TakeOver(2, 11));
        log.decide(new TakeOver(1, 10));
        assertEquals(new View.Keeper(2, 11), log.view().keeper());
        assertNotEquals(log.digestWith(2, 11), log.digestWith(2, 12));
        assertNotEquals(log.digestWith(2, 11), log.digestWith(3, 11));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void anExpiryDoesNotEndTheNextSessionWithThatId(Log<?> log) throws IOException {
        Expire late = log.expiry(1);
        log.apply(log.again);
        log.decide(late);
        log.assertSessions(SESSION);
    }

    @ParameterizedTest
    @MethodSource("logs")
    void silenceAddsUpOverKeepersUntilTheSessionIsRenewed(Log<?> log) throws IOException {
        log.decide(new TakeOver(2, 11));
        log.decide(new Decision.Checkpoint(2, 30));
        log.decide(new TakeOver(3, 12));
        log.decide(new Decision.Checkpoint(3, 50));
        log.decide(new Decision.Checkpoint(3, 40));
        log.decide(new Decision.Checkpoint(2, 60));
        assertEquals(new View.Silences(50, Map.of(SESSION, 0L)), log.view().silences());
        log.decide(new Decision.Renew(3, Set.of(SESSION, -1L)));
        assertEquals(Map.of(), log.view().silences().since());
        log.decide(new TakeOver(4, 13));
        assertEquals(Map.of(SESSION, 50L), log.view().silences().since());
        log.apply(log.close);
        assertEquals(Map.of(), log.view().silences().since());
    }

    @ParameterizedTest
    @MethodSource("logs")
    void theNextSessionWithAnIdInheritsNoSilence(Log<?> log) throws IOException {
        log.decide(new TakeOver(2, 11));
        log.apply(log.again);
        assertEquals(Map.of(), log.view().silences().since());
    }

    /** Another server may have this entry in a snapshot that an earlier build has written. */
    @ParameterizedTest
    @MethodSource("logs")
    void aTakeoverInAnOldLogBeginsNoSilence(Log<?> log) throws IOException {
        log.apply(CommandFormat.OLD_DECISIONS.write(new TakeOver(2, 11)));
        assertEquals(new View.Keeper(2, 11), log.view().keeper());
        assertEquals(Map.of(), log.view().silences().since());
    }
}
