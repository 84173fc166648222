package dev.quorate.server.ensemble;

import dev.quorate.core.Command;
import dev.quorate.server.machine.Executed;
import dev.quorate.server.machine.Machine;
import java.util.function.LongSupplier;

/**
 * The differences between the protocols of clients.
 *
 * @param <C> the commands that change the state
 * @param <A> the answers to them
 * @param <S> the state
 */
public interface ClientProtocol<C, A, S> {
    /** The state machine that all servers apply the log to. */
    Machine<S, Executed<C, A>> machine();

    /** Writes a command for the log. */
    Command encode(C command);

    /** Whether a command has had no effect yet, because an earlier one that it must follow got lost. */
    boolean isPremature(Executed<C, A> executed);

    /** Creates the duties of this server, for when it leads. */
    LeaderDuties<C, A, S> duties(LongSupplier random);
}
