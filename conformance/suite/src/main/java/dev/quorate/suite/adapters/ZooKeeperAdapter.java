package dev.quorate.suite.adapters;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.Host;
import dev.quorate.conformance.judge.adapter.Summary;
import dev.quorate.conformance.judge.adapter.Traits;
import dev.quorate.conformance.judge.adapter.Traits.Feature;
import dev.quorate.conformance.judge.adapter.ZabFacts;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.History;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import dev.quorate.zab.zookeeper.ZabReplicatedLog;
import dev.quorate.zab.zookeeper.ZabTiming;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** {@link ZooKeeper}, which is Zab with its election, with the timers of a server. Batches differ from run to run. */
final class ZooKeeperAdapter extends CoreAdapter<ServerState, ServerEvent, ServerMessage> {
    private static final long TICK = 100_000;

    ZooKeeperAdapter(Host host) {
        super(
                host,
                new ZooKeeper(names(host.voters()), maxBatch(host.seed()), UnaryOperator.identity()),
                new ZabReplicatedLog(host.random()::nextLong),
                new ZabTiming(),
                TICK);
    }

    private static int maxBatch(long seed) {
        return 1 << new SplittableRandom(seed).nextInt(4);
    }

    @Override
    public Traits traits() {
        return Traits.of(Traits.Delivery.CONNECTIONS, Feature.RESTARTS, Feature.READS, Feature.SNAPSHOTS);
    }

    @Override
    void store(ServerState before, ServerState after) {
        Node old = before.zab();
        Node now = after.zab();
        if (!old.history().equals(now.history())) {
            store(old.history(), now.history());
        }
        if (old.acceptedEpoch() != now.acceptedEpoch() || old.currentEpoch() != now.currentEpoch()) {
            host.stored(new ZabFacts.StoreEpochs(now.acceptedEpoch(), now.currentEpoch()));
        }
    }

    private void store(History before, History after) {
        long same = after.snapshot().lastIndex();
        Zxid compacted = after.snapshot().lastZxid();
        if (!compacted.equals(before.snapshot().lastZxid())) {
            host.stored(new ZabFacts.StoreSnapshot(compacted.epoch(), compacted.counter()));
        }
        while (same >= before.snapshot().lastIndex()
                && same < Math.min(before.length(), after.length())
                && before.at(same + 1).equals(after.at(same + 1))) {
            same++;
        }
        if (same < Math.max(before.length(), after.length())) {
            List<Entry> entries = after.after(same).stream()
                    .map(each -> Entry.of(each.zxid().epoch(), each.command().name()))
                    .toList();
            host.stored(new ZabFacts.StoreHistory(same + 1, entries));
        }
    }

    @Override
    Summary summary(ServerMessage message) {
        return message instanceof ServerMessage.ZabMessage m
                ? summary(m.message(), state().zab())
                : new Summary.Other(message.getClass().getSimpleName());
    }

    /** Some messages leave out the epoch, because their connection has only one. */
    private static Summary summary(Message message, Node sender) {
        if (message instanceof Message.Propose m) {
            Zxid zxid = m.transaction().zxid();
            return new ZabFacts.Propose(
                    zxid.epoch(),
                    zxid.counter(),
                    List.of(m.transaction().command().name()));
        } else if (message instanceof Message.Ack m) {
            return new ZabFacts.Ack(m.zxid().epoch(), m.zxid().counter());
        } else if (message instanceof Message.AckLeader m) {
            long epoch = sender.currentEpoch();
            return new ZabFacts.Ack(epoch, m.zxid().epoch() == epoch ? m.zxid().counter() : 0);
        } else if (message instanceof Message.NewLeader m) {
            Zxid last = sender.history().lastZxid();
            return new ZabFacts.NewLeader(m.epoch(), last.epoch(), last.counter());
        } else if (message instanceof Message.AckEpoch m && m.accepts()) {
            return new ZabFacts.AckEpoch(
                    sender.acceptedEpoch(),
                    m.currentEpoch(),
                    m.zxid().epoch(),
                    m.zxid().counter());
        }
        return new Summary.Other(
                message instanceof Message.AckEpoch
                        ? "RepeatEpoch"
                        : message.getClass().getSimpleName());
    }
}
