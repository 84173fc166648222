package dev.quorate.server.service;

import dev.quorate.core.Command;
import dev.quorate.forwarding.Decision;
import dev.quorate.forwarding.Forwarding;
import dev.quorate.forwarding.View;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.server.replica.ClusterUpgrade;
import dev.quorate.server.replica.Machine;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.silence.SilentSessions;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The state machine of a client protocol. Its log has the commands of clients, and the decisions of leaders. A decision
 * becomes a command if it is still valid when it is applied.
 *
 * @param <C> the commands that change the state
 * @param <A> the answers to them
 * @param <S> the state
 */
public interface ClientMachine<C, A, S> extends Machine<S, Executed<C, A>> {
    /** What the machine keeps. Data folders and backups contain this name. */
    String name();

    /** The revision or zxid of a state. */
    long revision(S state);

    /** What a state contains, for people. */
    String describe(S state);

    /** A number with its noun, for {@link #describe}. */
    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    /**
     * The state with which a new cluster continues from a backup. No leader has taken over in it, because the terms begin
     * again.
     *
     * @param revision its revision or zxid is at least this, which is not below that of the backup
     */
    S restored(S state, long revision);

    /** How much of a state's size only a further write can free. That must not make the server refuse writes. */
    default long bytesUntilNextWrite(S state) {
        return 0;
    }

    /** The format of the clients' commands in the log. */
    CommandFormat<C> commands();

    /** A command without an effect. */
    C nothing();

    /** The command that ends a session of this state. */
    C expiry(S state, long session);

    Applied<S, Executed<C, A>> execute(S state, C command);

    /**
     * The keeper and the sessions of a state, with timeouts in microseconds. Takes constant time.
     *
     * @param tickMicros for how long a server serves clients without contact to the leader. A timeout may include that
     */
    View view(S state, long applied, long tickMicros);

    /** The state after a takeover. */
    S keep(S state, long keeper, long term);

    /** The state after a change of its silent sessions. */
    S withSilent(S state, UnaryOperator<SilentSessions> change);

    /** Whether a command has had no effect yet, because an earlier one that it must follow got lost. */
    boolean isPremature(C command, A answer);

    /**
     * Creates the chores for one term in which this server leads.
     *
     * @param quota maximum size of the state in bytes
     */
    Chores<C, S> chores(LongSupplier quota);

    /** Reads a command. The no-op of Multi-Paxos and the version of the cluster are read as {@link #nothing}. */
    private C decode(Command command) {
        return command.equals(MultiPaxosComplete.NO_OP) || command.name().charAt(0) == ClusterUpgrade.MARK
                ? nothing()
                : commands().read(command).orElseThrow(() -> new MalformedException("its kind is unknown"));
    }

    @Override
    default Applied<S, Executed<C, A>> apply(S state, Command command) {
        Optional<Decision> old = CommandFormat.OLD_DECISIONS.read(command);
        Optional<Decision> decision = old.isPresent() ? old : CommandFormat.DECISIONS.read(command);
        if (decision.isEmpty()) {
            return execute(state, decode(command));
        } else if (!Forwarding.isValid(decision.get(), view(state, 0, 0))) {
            return execute(state, nothing());
        } else if (decision.get() instanceof Decision.TakeOver next) {
            Set<Long> sessions =
                    old.isPresent() ? Set.of() : view(state, 0, 0).sessions().keySet();
            S kept = keep(state, next.keeper(), next.term());
            return execute(withSilent(kept, silent -> silent.withAll(sessions)), nothing());
        } else if (decision.get() instanceof Decision.Checkpoint checkpoint) {
            return execute(withSilent(state, silent -> silent.at(checkpoint.clock())), nothing());
        } else if (decision.get() instanceof Decision.Renew renew) {
            return execute(withSilent(state, silent -> silent.withoutAll(renew.sessions())), nothing());
        } else if (decision.get() instanceof Decision.Expire expire) {
            return execute(state, expiry(state, expire.session()));
        }
        return execute(state, decode(((Decision.Chore) decision.get()).command()));
    }
}
