package dev.quorate.server.turns;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** An input of a replica. The replica thread calls each reply callback once; the callback must not block. */
public sealed interface Input {

    /** Its size for the limit of the {@link Mailbox}. The client ports limit their own requests. */
    default int bytes() {
        return 0;
    }

    /**
     * A message from another server, as it was given to {@link Network#send}. Its first byte is the
     * {@link Service.Kind}.
     */
    record Received(NodeId from, ByteBuffer payload) implements Input {
        @Override
        public int bytes() {
            return payload.capacity();
        }
    }

    /**
     * A command for the log. It is lost if this replica does not lead, or stops leading; it is safe to submit it again.
     */
    record Submit(Command command, Priority priority) implements Input {}

    /** The place of a command among those that wait for the log. */
    enum Priority {
        NORMAL,

        /** Before the normal ones. Signs of life may wait for a leader's decision. */
        URGENT,

        /** Before the urgent ones, too. A renewal must not wait for thousands of ending leases. */
        FIRST,

        /** Somebody waits for this urgent command, so it passes the others. If it is not among them, it is ignored. */
        AWAITED
    }

    /** Clients at another server wait until it learns that the commands so far are committed. */
    record Announce(NodeId server) implements Input {}

    /** A client wants to read the current state, linearizably. */
    record Read(Consumer<Reply> reply) implements Input {}

    /**
     * An administrator wants to give a member another role. The leader ignores this if it cannot do it now.
     * {@link Replica#configuration} shows whether it was done.
     *
     * <p>It is also ignored if the term or the members are no longer those for which it was found to be safe. Suppose that
     * a promotion waits behind the removal of its learner. It would make a voter of a server that all others refuse.
     */
    record Configure(NodeId member, Configuration.Role role, long term, Configuration members) implements Input {}

    /**
     * Does something when all earlier inputs were handled, in a turn whose status shows their effects. A message that still
     * waits for its snapshot is lost, so that none can have an effect afterwards.
     */
    record Barrier(Runnable task) implements Input {}

    /** An administrator wants another replica to lead. */
    record Transfer(NodeId to, Consumer<Reply> reply) implements Input {}
}
