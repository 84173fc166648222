package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/**
 * One thread applies commands while another reads the state. The reader always sees a consistent state, and never an
 * older one than before. Checked with Lincheck's model checker.
 *
 * <p>Lincheck gives each interleaving 30 s, and spends about 6 s of the first one on instrumenting etcd's classes. If it
 * says "has hung" and shows no interleaving, look at the machine's load first.
 *
 * <p>Not covered: more than one reader, and more than two commands.
 */
@Tag("races")
@Tag("full")
@EnabledForJreRange(max = JRE.JAVA_17, disabledReason = MailboxRaceTest.NEWER)
class AppliedStateRaceTest {
    private static final int COMMANDS = 2;

    /** What a reader sees. */
    private record Moment(long applied, Optional<String> value) {
        static Moment of(State state) {
            return new Moment(state.revision() - 1, Replicas.value(state, "k"));
        }

        /** Each command sets the key to the number of commands. */
        void check() {
            assertEquals(
                    applied < 1 ? Optional.empty() : Optional.of(String.valueOf(applied)), value, "after " + applied);
        }
    }

    private static void apply(AppliedState<?, ?> machine, int command) {
        Submission put = new Submission(0, command, Put.of("k", String.valueOf(command)));
        machine.apply(Optional.of(EtcdMachine.COMMANDS.write(put)));
    }

    private static void looksWhileAnotherApplies(IntConsumer apply, Supplier<Moment> look) throws InterruptedException {
        Thread applies = new Thread(() -> {
            for (int i = 1; i <= COMMANDS; i++) {
                apply.accept(i);
            }
        });
        applies.start();
        Moment first = look.get();
        first.check();
        Moment second = look.get();
        second.check();
        assertTrue(second.applied() >= first.applied(), second + " is before " + first);
        applies.join();
        assertEquals(COMMANDS, look.get().applied());
    }

    private static void check(Supplier<Runner> make) {
        Lincheck.runConcurrentTest(30, () -> {
            try {
                make.get().run();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private interface Runner {
        void run() throws InterruptedException;
    }

    @Test
    void aStateIsConsistentAndDoesNotChange() {
        check(() -> {
            AppliedState<State, ?> machine = new AppliedState<>(new EtcdMachine(), new AppliedState.Listener<>() {});
            return () -> looksWhileAnotherApplies(
                    command -> AppliedStateRaceTest.apply(machine, command), () -> Moment.of(machine.state()));
        });
    }

    /** A broken state: a reader between the two writes sees a mix of both. */
    private static final class TwoFields {
        private volatile long applied;
        private volatile Optional<String> value = Optional.empty();

        void apply(int command) {
            applied = command;
            value = Optional.of(String.valueOf(command));
        }

        Moment look() {
            return new Moment(applied, value);
        }
    }

    @Test
    void aStateInTwoFieldsIsFoundOut() {
        assertThrows(
                LincheckAssertionError.class,
                () -> check(() -> {
                    TwoFields machine = new TwoFields();
                    return () -> looksWhileAnotherApplies(machine::apply, machine::look);
                }));
    }
}
