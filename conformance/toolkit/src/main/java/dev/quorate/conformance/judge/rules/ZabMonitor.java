package dev.quorate.conformance.judge.rules;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.Summary;
import dev.quorate.conformance.judge.adapter.Write;
import dev.quorate.conformance.judge.adapter.ZabFacts;
import dev.quorate.conformance.judge.adapter.ZabFacts.Ack;
import dev.quorate.conformance.judge.adapter.ZabFacts.AckEpoch;
import dev.quorate.conformance.judge.adapter.ZabFacts.NewLeader;
import dev.quorate.conformance.judge.adapter.ZabFacts.Propose;
import dev.quorate.conformance.judge.adapter.ZabFacts.StoreEpochs;
import dev.quorate.conformance.judge.rules.ZabRules.Accept;
import dev.quorate.conformance.judge.rules.ZabRules.Leader;
import dev.quorate.conformance.judge.rules.ZabRules.Position;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Explains what Zab servers report by steps of {@link ZabRules}.
 *
 * <p>A leader sends itself no messages, so writes are steps too. A server leads when it says so, or when it is the
 * first to store a currentEpoch; it accepts its own epoch then if it needs to. A server acknowledges a history when it
 * says so or stores it. A transaction is committed as soon as the rules allow it, which is before any server can know.
 */
final class ZabMonitor implements Monitor {
    /** The disk of one server. */
    private static final class Node {
        final int id;
        StoreEpochs epochs = new StoreEpochs(0, 0);
        Log history;

        Node(int id, Log empty) {
            this.id = id;
            history = empty;
        }
    }

    private final ZabRules rules;
    private final Consumer<Breach> notes;
    private final List<Node> nodes;
    private Log committed;

    ZabMonitor(ZabRules rules, Consumer<Breach> notes) {
        this.rules = rules;
        this.notes = notes;
        nodes = rules.config.voters().stream()
                .map(id -> new Node(id, rules.empty))
                .toList();
        committed = rules.empty;
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void sent(int from, int to, Summary message) {
        Node n = node(from);
        if (message instanceof Propose m) {
            propose(n, m);
        } else if (message instanceof Ack m) {
            int index = upTo(n, checkEpoch(m.epoch()), m.counter()).length();
            acknowledge(n, rules.leaders.get(m.epoch()), index);
            checkAckOnDisk(n, "n%d acknowledges %s, but its disk lacks that");
        } else if (message instanceof AckEpoch m) {
            saysAccepted(n, to, m);
        } else if (message instanceof NewLeader m) {
            lead(n, checkEpoch(m.epoch()), upTo(n, m.lastEpoch(), m.lastCounter()), onDisk(n));
        } else {
            throw new IllegalArgumentException("Zab has no such message");
        }
    }

    private static long checkEpoch(long epoch) {
        if (epoch < 1) {
            throw new IllegalArgumentException("epochs count from 1");
        }
        return epoch;
    }

    /** The history that ends with a zxid, which server n has named. */
    private Log upTo(Node n, long epoch, long counter) {
        Leader leader = rules.leaders.get(epoch);
        if (epoch == 0 && counter == 0) {
            return rules.empty;
        } else if (epoch < 0 || counter < 0) {
            throw new IllegalArgumentException("a zxid is not negative");
        } else if (leader == null || counter > leader.history.length() - leader.initial.length()) {
            throw ZabRule.FROM_LEADER.broken(
                    "n%d names the zxid (%d, %d), which no leader has made", n.id, epoch, counter);
        }
        return leader.history.prefix(leader.initial.length() + counter);
    }

    @Override
    public void stored(int node, Write write) {
        Node n = node(node);
        if (write instanceof ZabFacts.StoreHistory w) {
            write(n, w.index(), w.entries());
        } else if (write instanceof ZabFacts.StoreSnapshot w) {
            n.history = n.history.onTopOf(upTo(n, w.lastEpoch(), w.lastCounter()));
        } else if (write instanceof StoreEpochs w) {
            store(n, w);
        } else {
            throw new IllegalArgumentException("Zab has no such write");
        }
        checkAckOnDisk(n, "n%d has acknowledged %s, but then drops some of that from its disk");
        acknowledgeDisk(n);
    }

    /** Servers report a write only when it is on disk, so a restart loses nothing. */
    @Override
    public void restarted(int node) {}

    // Epochs

    private void saysAccepted(Node n, int candidate, AckEpoch m) {
        if (hasAccepted(n, candidate, checkEpoch(m.epoch()))) {
            return;
        }
        Log history = upTo(n, m.lastEpoch(), m.lastCounter());
        if (!rules.led(m.currentEpoch()).startsWith(history)) {
            throw ZabRule.ADOPTED.broken(
                    "n%d reports currentEpoch %d with the zxid (%d, %d), which no leader of that epoch has",
                    n.id, m.currentEpoch(), m.lastEpoch(), m.lastCounter());
        }
        accept(n, candidate, m.epoch(), new Position(m.currentEpoch(), history.length()));
    }

    private boolean hasAccepted(Node n, int candidate, long epoch) {
        return rules.reports(candidate, epoch).stream().anyMatch(a -> a.by() == n.id);
    }

    private void accept(Node n, int candidate, long epoch, Position last) {
        rules.accept(n.id, candidate, epoch, last);
        checkEpochOnDisk(n, "n%d accepts epoch %d, but its disk has acceptedEpoch %d");
    }

    private void checkEpochOnDisk(Node n, String pattern) {
        if (n.epochs.acceptedEpoch() < rules.acceptedEpoch[n.id]) {
            notes.accept(
                    ZabRule.EPOCH_ON_DISK.broken(pattern, n.id, rules.acceptedEpoch[n.id], n.epochs.acceptedEpoch()));
        }
    }

    private void store(Node n, StoreEpochs epochs) {
        long current = epochs.currentEpoch();
        Position before = onDisk(n);
        n.epochs = epochs;
        checkEpochOnDisk(n, "n%d has accepted epoch %d, but then stores acceptedEpoch %d");
        if (current == 0 || current == before.currentEpoch()) {
            return;
        }
        if (!rules.leaders.containsKey(current)) {
            lead(n, checkEpoch(current), n.history, before);
        } else if (!n.history.startsWith(rules.leaders.get(current).initial)) {
            notes.accept(ZabRule.HISTORY_FIRST.broken(
                    "n%d stores currentEpoch %d, but its disk lacks the initial history", n.id, current));
        }
    }

    /** Server n acts as the leader of an epoch, with this history. Until now, it has held {@code own}. */
    private void lead(Node n, long epoch, Log history, Position own) {
        Leader known = rules.leaders.get(epoch);
        if (known != null && known.node == n.id) {
            if (!history.startsWith(known.initial) || !known.history.startsWith(history)) {
                throw ZabRule.LEADS_ONCE.broken("n%d leads epoch %d with another history than before", n.id, epoch);
            }
            return;
        }
        boolean hasQuorum = reported(n, epoch, history)
                .filter(last -> rules.config.isQuorum(rules.supporters(n.id, epoch, last)))
                .isPresent();
        if (!hasQuorum && !hasAccepted(n, n.id, epoch)) {
            accept(n, n.id, epoch, later(own, rules.lastAcknowledged(n.id)));
        }
        Position last = reported(n, epoch, history)
                .orElseThrow(() -> ZabRule.LATEST_OF_QUORUM.broken(
                        "n%d leads epoch %d with a history of length %d that nobody has reported to it",
                        n.id, epoch, history.length()));
        rules.lead(n.id, epoch, last);
    }

    /** The latest position that names this history, and was reported to candidate n. */
    private Optional<Position> reported(Node n, long epoch, Log history) {
        return rules.reports(n.id, epoch).stream()
                .map(Accept::last)
                .filter(last -> rules.history(last).equals(history))
                .reduce(ZabMonitor::later);
    }

    private static Position later(Position p, Position q) {
        return p.isLater(q) ? p : q;
    }

    // Transactions

    private void propose(Node n, Propose m) {
        Leader leader = rules.leaders.get(checkEpoch(m.epoch()));
        if (leader == null || leader.node != n.id) {
            throw ZabRule.FROM_LEADER.broken("n%d broadcasts in epoch %d, which it does not lead", n.id, m.epoch());
        }
        long index = leader.initial.length() + Log.checkIndex(m.firstCounter());
        for (String command : m.commands()) {
            shows(leader, index++, Entry.of(m.epoch(), command));
        }
    }

    private void write(Node n, long first, List<Entry> entries) {
        n.history = n.history.replacing(first, entries);
        long index = first;
        for (Entry entry : entries) {
            Leader maker = rules.leaders.get(checkEpoch(entry.term()));
            if (maker != null && maker.node == n.id) {
                shows(maker, index, entry);
            } else if (maker == null || !has(maker, index, entry)) {
                throw ZabRule.FROM_LEADER.broken(
                        "n%d stores %s at index %d, where no leader has made it", n.id, entry, index);
            }
            index++;
        }
    }

    private static boolean has(Leader leader, long index, Entry entry) {
        return index <= leader.history.length()
                && leader.history.prefix(index).last().equals(entry);
    }

    /** A leader shows that it has a transaction of its epoch. If that follows its known history, it is new. */
    private void shows(Leader leader, long index, Entry entry) {
        if (index == leader.history.length() + 1) {
            rules.broadcast(leader, entry.command());
        } else if (!has(leader, index, entry)) {
            throw ZabRule.LEADS_ONCE.broken(
                    "n%d leads epoch %d with %s at index %d, which does not continue its history",
                    leader.node, leader.epoch, entry, index);
        }
    }

    // Acknowledgements and commits

    /** How much of the history of its currentEpoch is on the disk of server n. */
    private Position onDisk(Node n) {
        long epoch = n.epochs.currentEpoch();
        return new Position(epoch, n.history.shared(rules.led(epoch)).length());
    }

    /** A write may end after the server has accepted a later epoch. That is harmless as long as nobody counts it. */
    private void acknowledgeDisk(Node n) {
        Leader leader = rules.leaders.get(n.epochs.currentEpoch());
        if (leader != null && rules.mayAcknowledge(n.id, leader)) {
            acknowledge(n, leader, onDisk(n).index());
        }
    }

    private void acknowledge(Node n, Leader leader, int index) {
        if (index <= leader.acked[n.id]) {
            return;
        }
        rules.acknowledge(n.id, leader, index);
        int replicated = leader.committed;
        while (rules.isReplicated(leader, replicated + 1)) {
            replicated++;
        }
        if (replicated > leader.committed) {
            Log history = rules.commit(leader, replicated);
            // Agreement is proved, so the longest commit begins with all others.
            committed = history.length() > committed.length() ? history : committed;
        }
    }

    private void checkAckOnDisk(Node n, String pattern) {
        Position last = rules.lastAcknowledged(n.id);
        Log owed = rules.history(last);
        for (Leader later : rules.leaders.tailMap(last.currentEpoch(), false).values()) {
            owed = owed.shared(later.initial);
        }
        if (n.epochs.currentEpoch() < last.currentEpoch() || !n.history.startsWith(owed)) {
            notes.accept(ZabRule.ACK_ON_DISK.broken(pattern, n.id, last));
        }
    }

    @Override
    public String committed(int node, long index) {
        if (index > committed.length()) {
            Leader leader = rules.leaders.get(rules.lastAcknowledged(node).currentEpoch());
            if (leader != null) {
                rules.checkCommit(leader, index);
            }
            throw ZabRule.REPLICATED.broken("n%d treats index %d as committed, but follows no leader", node, index);
        }
        return committed.prefix(index).last().command();
    }

    @Override
    public Config config() {
        return rules.config;
    }

    @Override
    public Stored storedAt(int node) {
        Node n = node(node);
        return new Stored(n.epochs.acceptedEpoch(), 0, n.history.after(0));
    }
}
