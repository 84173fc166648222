package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.etcd.EtcdMachine;
import java.time.Duration;
import java.util.Optional;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One thread applies commands while another reads the state. The reader always sees a consistent state, and never an
 * older one than before. Checked with Lincheck's model checker.
 *
 * <p>Not covered: more than one reader, and more than two commands at the same time as the reader.
 */
@Tag("races")
@Tag("full")
class AppliedStateRaceTest {
    /** Each command sets a key to the number of commands. The reader sees that number, and the key. */
    public static class Etcd {
        private final AppliedState<State, ?> machine =
                new AppliedState<>(new EtcdMachine(), new AppliedState.Listener<>() {});
        private int commands;

        @Operation(nonParallelGroup = "applier")
        public void apply() {
            commands++;
            Submission put = new Submission(0, commands, Put.of("k", String.valueOf(commands)));
            machine.apply(Optional.of(EtcdMachine.COMMANDS.write(put)));
        }

        @Operation(nonParallelGroup = "reader")
        public String look() {
            State state = machine.state();
            return state.revision() + " " + Replicas.value(state, "k");
        }
    }

    /** A broken state: a reader between the two writes sees a mix of both. */
    public static class TwoFields {
        private volatile int applied;
        private volatile int value;

        @Operation(nonParallelGroup = "applier")
        public void apply() {
            int next = applied + 1;
            applied = next;
            value = next;
        }

        @Operation(nonParallelGroup = "reader")
        public String look() {
            return applied + " " + value;
        }
    }

    private static void check(Class<?> operations) {
        new ModelCheckingOptions()
                .threads(2)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(1)
                .iterations(1)
                // Applying a command takes many steps. With 30, a state that was wrong during all of them passed.
                .invocationsPerIteration(300)
                .minimizeFailedScenario(false)
                // Lincheck instruments etcd's classes during the first interleaving. Beside another race test, that has
                // taken more than the usual limit of 30 s. It finds a deadlock without the clock.
                .invocationTimeout$lincheck(Duration.ofMinutes(5).toMillis())
                .check(operations);
    }

    @Test
    void aStateIsConsistentAndDoesNotChange() {
        check(Etcd.class);
    }

    @Test
    void aStateInTwoFieldsIsFoundOut() {
        LincheckAssertionError found = assertThrows(LincheckAssertionError.class, () -> check(TwoFields.class));
        assertTrue(found.getMessage().contains("Invalid execution results"), found::getMessage);
    }
}
