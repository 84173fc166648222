package dev.quorate.server.members;

import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Reply;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's part in its cluster. It has no replica before the server has joined the cluster. So a server whose disk
 * was emptied cannot vote or answer a protocol message, whatever it receives.
 */
public final class Participant implements Turns {
    private static final Logger LOG = LoggerFactory.getLogger(Participant.class);

    private final Membership membership;
    private final Mailbox<Input> mailbox;
    private final ReplicaStatus silent;
    private final Function<Roster, Replica<?, ?, ?>> begin;
    private final Deque<Input> inbox = new ArrayDeque<>();
    private volatile Optional<Replica<?, ?, ?>> replica = Optional.empty();

    /**
     * Creates the part of a server. If it has joined the cluster before, its replica begins at once.
     *
     * @param silent the status before there is a replica
     * @param begin creates the replica, which uses the same mailbox and has the membership among its services
     */
    public Participant(
            Membership membership,
            Mailbox<Input> mailbox,
            ReplicaStatus silent,
            Function<Roster, Replica<?, ?, ?>> begin) {
        this.membership = membership;
        this.mailbox = mailbox;
        this.silent = silent;
        this.begin = begin;
        beginIfJoined();
    }

    private void beginIfJoined() {
        if (membership.hasJoined()) {
            Replica<?, ?, ?> begun = begin.apply(membership.roster());
            membership.begun(begun);
            replica = Optional.of(begun);
        }
    }

    @Override
    public long turn(long now) {
        if (replica.isPresent()) {
            return replica.get().turn(now);
        }
        mailbox.drain(inbox, Integer.MAX_VALUE);
        inbox.forEach(this::take);
        inbox.clear();
        long next = membership.turn(now);
        beginIfJoined();
        return replica.isPresent() || !mailbox.isEmpty() ? now : next;
    }

    /** The other inputs get no answer anyway, and are repeated. */
    private void take(Input input) {
        if (input instanceof Input.Received received) {
            receive(received);
        } else if (input instanceof Input.Read read) {
            refuse(read.reply());
        } else if (input instanceof Input.Transfer transfer) {
            refuse(transfer.reply());
        } else if (input instanceof Input.Barrier barrier) {
            barrier.task().run();
        }
    }

    private void receive(Input.Received received) {
        try {
            Decoder in = new Decoder(received.payload());
            if (Service.Kind.MEMBERS == Service.Kind.read(in)) {
                membership.receive(received.from(), in);
            }
        } catch (MalformedException e) {
            LOG.warn("{}: dropped a malformed message from {}: {}", silent.node(), received.from(), e.getMessage());
        }
    }

    private void refuse(Consumer<Reply> reply) {
        reply.accept(new Reply.Refused(membership.trouble()));
    }

    @Override
    public Mailbox<Input> mailbox() {
        return mailbox;
    }

    @Override
    public ReplicaStatus status() {
        return replica.isPresent() ? replica.get().status() : silent;
    }

    @Override
    public boolean isImpaired() {
        return replica.filter(Replica::isImpaired).isPresent();
    }

    @Override
    public Optional<Configuration> configuration() {
        return replica.flatMap(Replica::configuration);
    }
}
