package dev.quorate.judge;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.RaftFacts.Ack;
import dev.quorate.judge.adapter.RaftFacts.AppendEntries;
import dev.quorate.judge.adapter.RaftFacts.RequestVote;
import dev.quorate.judge.adapter.RaftFacts.StoreLog;
import dev.quorate.judge.adapter.RaftFacts.StoreTerm;
import dev.quorate.judge.adapter.RaftFacts.Vote;
import dev.quorate.judge.adapter.Summary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A small Raft that is its own adapter. Tests override its methods to make it wrong. */
class SmallRaft implements Adapter {
    /** What travels: the sender's term, and a message that is its own summary. */
    private record Envelope(long term, Summary message) {}

    private static final Summary REFUSAL = new Summary.Other("Refusal");

    final Host host;

    // On disk. The first entry is a placeholder for index 0.
    long term;
    int votedFor;
    final List<Entry> log = new ArrayList<>(List.of(Entry.noOp(0)));

    boolean leads;
    int commit;
    int lastCommand;
    private int ticksLeft;
    private final Set<Integer> votes = new HashSet<>();
    final Map<Integer, Integer> next = new HashMap<>();
    private final Map<Integer, Integer> match = new HashMap<>();

    SmallRaft(Host host) {
        this.host = host;
        resetTimer();
    }

    @Override
    public void restart() {
        follow();
        commit = 0;
        lastCommand = 0;
    }

    @Override
    public void tick() {
        if (leads) {
            peers().forEach(this::replicate);
        } else if (--ticksLeft <= 0) {
            store(term + 1, host.id());
            follow();
            votes.add(host.id());
            resetTimer();
            peers().forEach(peer -> send(peer, new RequestVote(term, last(), termAt(last()))));
        }
    }

    @Override
    public void propose(String command) {
        if (leads) {
            write(log.size(), Entry.of(term, command));
            onAppended();
        }
    }

    void onAppended() {
        peers().forEach(this::replicate);
    }

    @Override
    public void receive(int from, Object payload) {
        Envelope envelope = (Envelope) payload;
        Summary message = envelope.message();
        if (envelope.term() > term) {
            store(envelope.term(), 0);
            follow();
        }
        if (envelope.term() < term) {
            return;
        } else if (message instanceof RequestVote m) {
            onRequestVote(from, m);
        } else if (message instanceof AppendEntries m) {
            onAppendEntries(from, m);
        } else if (message instanceof Vote && !votes.isEmpty() && votes.add(from) && isQuorum(votes.size())) {
            follow();
            leads = true;
            peers().forEach(peer -> next.put(peer, log.size()));
            peers().forEach(this::replicate);
        } else if (message instanceof Ack m && leads) {
            onAck(from, (int) m.index());
        } else if (message.equals(REFUSAL) && leads) {
            onRefusal(from);
        }
    }

    void onRefusal(int follower) {
        next.put(follower, match.getOrDefault(follower, 0) + 1);
        replicate(follower);
    }

    private void onRequestVote(int candidate, RequestVote m) {
        long own = termAt(last());
        boolean isUpToDate = m.lastLogTerm() > own || (m.lastLogTerm() == own && m.lastLogIndex() >= last());
        if (isUpToDate && (votedFor == 0 || votedFor == candidate)) {
            store(term, candidate);
            resetTimer();
            send(candidate, new Vote(term));
        }
    }

    private void onAppendEntries(int leader, AppendEntries m) {
        follow();
        resetTimer();
        int index = (int) m.prevLogIndex();
        if (index > last() || termAt(index) != m.prevLogTerm()) {
            send(leader, REFUSAL);
            return;
        }
        for (Entry entry : m.entries()) {
            if (++index > last() || termAt(index) != entry.term()) {
                write(index, entry);
            }
        }
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(leader, new Ack(term, index));
    }

    private void onAck(int follower, int index) {
        match.merge(follower, index, Math::max);
        next.merge(follower, index + 1, Math::max);
        if (mayCommit(index)
                && isQuorum(1
                        + match.values().stream().filter(held -> held >= index).count())) {
            commitUpTo(index);
        }
    }

    boolean mayCommit(int index) {
        return termAt(index) == term;
    }

    private void commitUpTo(long index) {
        while (commit < index) {
            lastCommand = ++commit;
            host.applied(commit, log.get(commit).command());
        }
    }

    private void replicate(int peer) {
        int first = next.get(peer);
        send(peer, new AppendEntries(term, first - 1, termAt(first - 1), log.subList(first, log.size()), commit));
    }

    private void follow() {
        leads = false;
        votes.clear();
        match.clear();
    }

    void store(long newTerm, int vote) {
        term = newTerm;
        votedFor = vote;
        host.stored(new StoreTerm(term, votedFor));
    }

    private void write(int index, Entry entry) {
        log.subList(index, log.size()).clear();
        log.add(entry);
        host.stored(new StoreLog(index, List.of(entry)));
    }

    private void send(int to, Summary message) {
        host.send(to, wrap(to, new Envelope(term, message)), message);
    }

    /** What the network carries in place of a message. */
    Object wrap(int to, Object message) {
        return message;
    }

    private void resetTimer() {
        ticksLeft = 3 + host.random().nextInt(4);
    }

    private List<Integer> peers() {
        return host.voters().stream().filter(node -> node != host.id()).toList();
    }

    boolean isQuorum(long count) {
        return 2 * count > host.voters().size();
    }

    private int last() {
        return log.size() - 1;
    }

    private long termAt(int index) {
        return log.get(index).term();
    }
}
