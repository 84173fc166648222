package dev.quorate.server.service;

import dev.quorate.core.Command;
import dev.quorate.server.machine.ClientMachine;
import dev.quorate.server.machine.Executed;

/**
 * The differences between the protocols of clients.
 *
 * @param <C> the commands that change the state
 * @param <A> the answers to them
 * @param <S> the state
 */
public interface ClientProtocol<C, A, S> {
    /** The state machine that all servers apply the log to. */
    ClientMachine<C, A, S> machine();

    /** Writes a command for the log. */
    Command encode(C command);

    /** Whether a command has had no effect yet, because an earlier one that it must follow got lost. */
    boolean isPremature(Executed<C, A> executed);

    /** Creates the chores for one term in which this server leads. */
    Chores<C, S> chores();
}
