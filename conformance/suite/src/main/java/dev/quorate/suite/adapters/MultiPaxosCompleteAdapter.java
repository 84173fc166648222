package dev.quorate.suite.adapters;

import dev.quorate.conformance.judge.adapter.Host;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts;
import dev.quorate.conformance.judge.adapter.Summary;
import dev.quorate.conformance.judge.adapter.Traits;
import dev.quorate.conformance.judge.adapter.Traits.Feature;
import dev.quorate.core.Command;
import dev.quorate.paxos.complete.Event;
import dev.quorate.paxos.complete.Message;
import dev.quorate.paxos.complete.MultiPaxosComplete;
import dev.quorate.paxos.complete.MultiPaxosReplicatedLog;
import dev.quorate.paxos.complete.MultiPaxosTiming;
import dev.quorate.paxos.complete.Node;
import dev.quorate.paxos.complete.Proposal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** {@link MultiPaxosComplete} with the timers of a server. The size of its window differs from run to run. */
final class MultiPaxosCompleteAdapter extends CoreAdapter<Node, Event, Message> {
    private static final long TICK = 100_000;

    MultiPaxosCompleteAdapter(Host host) {
        this(host, new MultiPaxosComplete(names(host.voters()), window(host.seed()), UnaryOperator.identity()));
    }

    private MultiPaxosCompleteAdapter(Host host, MultiPaxosComplete paxos) {
        super(host, paxos, new MultiPaxosReplicatedLog(paxos), new MultiPaxosTiming(paxos), TICK);
    }

    private static int window(long seed) {
        return 1 << new SplittableRandom(seed).nextInt(6);
    }

    @Override
    public Traits traits() {
        return Traits.of(Traits.Delivery.DATAGRAMS, Feature.RESTARTS, Feature.READS, Feature.SNAPSHOTS);
    }

    @Override
    boolean isFromClient(Command command) {
        return !command.equals(MultiPaxosComplete.NO_OP);
    }

    @Override
    void store(Node before, Node after) {
        if (before.ballot() != after.ballot()) {
            host.stored(new MultiPaxosFacts.StorePromise(after.ballot()));
        }
        long compacted = after.snapshot().lastIndex();
        if (compacted != before.snapshot().lastIndex()) {
            host.stored(new MultiPaxosFacts.StoreSnapshot(compacted));
        }
        for (long slot = compacted + 1; slot <= Math.max(before.lastSlot(), after.lastSlot()); slot++) {
            Proposal proposal = after.proposalAt(slot);
            if (!proposal.equals(before.proposalAt(slot))) {
                String command = proposal.command().map(this::text).orElse("");
                host.stored(new MultiPaxosFacts.StoreProposal(proposal.ballot(), slot, command));
            }
        }
    }

    @Override
    Summary summary(Message message) {
        if (message instanceof Message.Accept m) {
            return new MultiPaxosFacts.Accept(m.ballot(), m.slot(), List.of(text(m.command())));
        } else if (message instanceof Message.Accepted m) {
            return new MultiPaxosFacts.Accepted(m.ballot(), m.slot(), m.slot());
        } else if (message instanceof Message.Commit m) {
            return new MultiPaxosFacts.Accept(m.ballot(), m.commitIndex() + 1, List.of());
        } else if (message instanceof Message.Promise m) {
            return new MultiPaxosFacts.Promise(m.ballot());
        }
        return new Summary.Other(message.getClass().getSimpleName() + " ballot " + message.ballot());
    }

    private String text(Command command) {
        return isFromClient(command) ? command.name() : "";
    }
}
