package dev.quorate.harness.simulation;

import dev.quorate.core.Command;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Entry;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.State;
import dev.quorate.kv.StateMachine;
import dev.quorate.kv.StateMachine.Applied;
import dev.quorate.kv.Store.Executed;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The state machine that the nodes replicate.
 *
 * @param apply applies a command to a state
 * @param condense replaces commands by a shorter list that leads to the same state; used for snapshots
 */
public record ReplicatedMachine(BiFunction<State, Command, Applied> apply, UnaryOperator<List<Command>> condense) {
    /** The initial state, which is the same for all of these machines. */
    public static final State INITIAL = new StateMachine(1).initial();

    /** A machine with this number of sessions. Without sessions, a duplicate request takes effect again. */
    public static ReplicatedMachine of(int sessions) {
        return sessions == 0 ? withoutSessions() : of(new StateMachine(sessions));
    }

    public static ReplicatedMachine of(StateMachine machine) {
        return new ReplicatedMachine(machine::apply, machine::condense);
    }

    private static ReplicatedMachine withoutSessions() {
        StateMachine machine = new StateMachine(1);
        BiFunction<State, Command, Applied> apply = (s, command) ->
                Entry.read(command).orElse(null) instanceof Request q ? execute(s, q) : machine.apply(s, command);
        return new ReplicatedMachine(apply, commands -> List.of(new Entry.Restore(fold(apply, commands)).command()));
    }

    private static Applied execute(State s, Request q) {
        Executed executed = s.store().execute(q.operation());
        State t = new State(s.applied() + 1, s.registered(), s.sessions(), executed.store());
        return new Applied(t, new Done(t.applied(), executed.outcome()));
    }

    /** The state after applying these commands to the initial state. */
    public State fold(List<Command> commands) {
        return fold(apply, commands);
    }

    private static State fold(BiFunction<State, Command, Applied> apply, List<Command> commands) {
        State s = INITIAL;
        for (Command command : commands) {
            s = apply.apply(s, command).state();
        }
        return s;
    }
}
