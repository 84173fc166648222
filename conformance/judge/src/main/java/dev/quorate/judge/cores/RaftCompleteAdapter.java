package dev.quorate.judge.cores;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.raft.complete.Configuration;
import dev.quorate.raft.complete.Configuration.Membership;
import dev.quorate.raft.complete.Entry.Change;
import dev.quorate.raft.complete.Entry.Client;
import dev.quorate.raft.complete.Event;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftReplicatedLog;
import dev.quorate.raft.complete.RaftTiming;
import dev.quorate.raft.complete.Role;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/** {@link RaftComplete} with the timers of a server, and all features. */
final class RaftCompleteAdapter extends CoreAdapter<Node, Event, Message> {
    private static final long TICK = 100_000;

    /** The shortest election timeout, in ticks. */
    private static final int ELECTION_TIMEOUT = 5;

    /** A lease ends before any node that has granted it can time out. */
    private static final int LEASE_TIME = ELECTION_TIMEOUT - 1;

    /**
     * What differs from run to run.
     *
     * @param hasLearners whether a node is a learner before it becomes a voter, and before it is removed
     */
    private record Settings(int maxBatch, int window, boolean hasLearners) {
        static Settings of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return new Settings(1 << random.nextInt(4), 1 << random.nextInt(6), random.nextBoolean());
        }
    }

    private final Settings settings;
    private int ticks;

    /** A restart erases whose lease relies on this node. So it votes for nobody before this tick. */
    private int votesAt;

    RaftCompleteAdapter(Host host) {
        this(host, Settings.of(host.seed()));
    }

    private RaftCompleteAdapter(Host host, Settings settings) {
        super(
                host,
                new RaftComplete(names(host.voters()), settings.maxBatch(), settings.window()),
                new RaftReplicatedLog(),
                new RaftTiming(settings.window(), ELECTION_TIMEOUT * TICK),
                TICK);
        this.settings = settings;
    }

    @Override
    public Traits traits() {
        // The server answers clients, and not the core.
        return Traits.of(Traits.Delivery.DATAGRAMS)
                .withFeatures(EnumSet.complementOf(EnumSet.of(Traits.Feature.REPLIES)));
    }

    @Override
    public void tick() {
        if (++ticks % LEASE_TIME == 0) {
            handle(new Event.LeaseExpires(self));
        }
        super.tick();
        renewLease();
    }

    @Override
    public void receive(int from, Object message) {
        if (ticks >= votesAt || !(message instanceof Message.RequestVote)) {
            super.receive(from, message);
            renewLease();
        }
    }

    /** A leader does not wait for a client to start a round, so it nearly always holds a lease. */
    private void renewLease() {
        Node s = state();
        boolean mayRead = s.role() == Role.LEADER && s.log().termAt(s.commitIndex()) == s.currentTerm();
        if (mayRead && s.leading().expired() == s.leading().round()) {
            handle(new Event.ReadIndex(self));
        }
    }

    @Override
    public void restart() {
        votesAt = ticks + ELECTION_TIMEOUT;
        super.restart();
    }

    @Override
    public void transfer(int peer) {
        handle(new Event.TransferLeadership(self, name(peer)));
    }

    @Override
    public void add(int peer) {
        boolean learns = settings.hasLearners() && !configuration().members().contains(name(peer));
        handle(new Event.ChangeMembership(self, name(peer), learns ? Membership.LEARNER : Membership.VOTER));
    }

    @Override
    public void remove(int peer) {
        boolean learns = settings.hasLearners() && configuration().voters().contains(name(peer));
        handle(new Event.ChangeMembership(self, name(peer), learns ? Membership.LEARNER : Membership.REMOVED));
    }

    private Configuration configuration() {
        return state().log().configurationAt(state().log().lastIndex());
    }

    @Override
    void store(Node before, Node after) {
        if (before.currentTerm() != after.currentTerm() || !before.votedFor().equals(after.votedFor())) {
            host.stored(new RaftFacts.StoreTerm(
                    after.currentTerm(),
                    after.votedFor().map(CoreAdapter::number).orElse(0)));
        }
        if (!before.log().equals(after.log())) {
            store(before.log(), after.log());
        }
    }

    private void store(Log before, Log after) {
        long same = after.snapshot().lastIndex();
        if (same != before.snapshot().lastIndex()) {
            host.stored(new RaftFacts.StoreSnapshot(same, after.snapshot().lastTerm()));
        }
        while (same >= before.snapshot().lastIndex()
                && same < Math.min(before.lastIndex(), after.lastIndex())
                && before.entryAt(same + 1).equals(after.entryAt(same + 1))) {
            same++;
        }
        if (same < Math.max(before.lastIndex(), after.lastIndex())) {
            host.stored(new RaftFacts.StoreLog(same + 1, entries(after.entriesBetween(same + 1, after.lastIndex()))));
        }
    }

    @Override
    Summary summary(Message message) {
        return switch (message) {
            case Message.AppendEntries m ->
                new RaftFacts.AppendEntries(
                        m.term(), m.prevLogIndex(), m.prevLogTerm(), entries(m.entries()), m.leaderCommit());
            case Message.AppendEntriesReply m when m.success() -> new RaftFacts.Ack(m.term(), m.matchIndex());
            case Message.RequestVote m -> new RaftFacts.RequestVote(m.term(), m.lastLogIndex(), m.lastLogTerm());
            case Message.RequestVoteReply m when m.granted() -> new RaftFacts.Vote(m.term());
            case Message.InstallSnapshot m ->
                new RaftFacts.InstallSnapshot(
                        m.term(), m.snapshot().lastIndex(), m.snapshot().lastTerm());
            default -> new Summary.Other(kind(message) + " term " + message.term());
        };
    }

    private static String kind(Message message) {
        return switch (message) {
            case Message.PreVoteReply m -> m.granted() ? "GrantPreVote" : "RefusePreVote";
            case Message.RequestVoteReply _ -> "RefuseVote";
            case Message.AppendEntriesReply _ -> "RefuseEntries";
            default -> message.getClass().getSimpleName();
        };
    }

    private static List<Entry> entries(List<dev.quorate.raft.complete.Entry> entries) {
        return entries.stream().map(RaftCompleteAdapter::entry).toList();
    }

    private static Entry entry(dev.quorate.raft.complete.Entry entry) {
        List<Integer> voters = entry instanceof Change change
                ? change.configuration().voters().stream()
                        .map(CoreAdapter::number)
                        .toList()
                : List.of();
        String command = entry instanceof Client client ? client.command().name() : "";
        return new Entry(entry.term(), command, voters, List.of());
    }
}
