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

/** {@link ZooKeeper}, which is Zab with its election, with the timers of a server. */
final class ZooKeeperAdapter extends CoreAdapter<ServerState, ServerEvent, ServerMessage> {
    /** In bytes. It holds several batches of the judge's short commands only if the batches are short, too. */
    private static final int WINDOW = 8;

    /**
     * What differs from run to run.
     *
     * @param tick in microseconds. A follower gives up its leader after 5 to 10 short ticks, or 2 to 4 long ones
     * @param isHasty whether an election ends as soon as a quorum agrees, without waiting for better votes
     */
    private record Settings(int maxBatch, long tick, boolean isHasty) {
        static Settings of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return new Settings(1 << random.nextInt(4), random.nextBoolean() ? 100_000 : 250_000, random.nextBoolean());
        }
    }

    private final Settings settings;

    ZooKeeperAdapter(Host host) {
        this(host, Settings.of(host.seed()));
    }

    private ZooKeeperAdapter(Host host, Settings settings) {
        super(
                host,
                new ZooKeeper(names(host.voters()), settings.maxBatch(), WINDOW, UnaryOperator.identity()),
                new ZabReplicatedLog(host.random()::nextLong),
                new ZabTiming(names(host.voters())),
                settings.tick());
        this.settings = settings;
    }

    @Override
    public Traits traits() {
        return Traits.of(Traits.Delivery.CONNECTIONS, Feature.RESTARTS, Feature.READS, Feature.SNAPSHOTS);
    }

    @Override
    public void receive(int from, Object message) {
        super.receive(from, message);
        if (settings.isHasty()) {
            handle(new ServerEvent.Decide(self));
        }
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
