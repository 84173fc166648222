package dev.quorate.conformance.judge.rules;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.Accept;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.Accepted;
import dev.quorate.conformance.judge.adapter.Summary;
import dev.quorate.conformance.judge.adapter.Write;
import dev.quorate.conformance.judge.rules.MultiPaxosRules.Proposal;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Explains what Multi-Paxos nodes report by steps of {@link MultiPaxosRules}.
 *
 * <p>A leader sends itself no messages, so writes are steps too: a node promises or accepts when it says so or stores
 * it, whichever comes first. A command is committed as soon as it is chosen, which is before any node can know.
 */
final class MultiPaxosMonitor implements Monitor {
    /** What is known of one node. */
    private static final class Node {
        final int id;

        /** For each slot, the highest proposal that it has accepted, and the one on its disk. */
        final NavigableMap<Long, Proposal> accepted = new TreeMap<>();

        final NavigableMap<Long, Proposal> disk = new TreeMap<>();
        long storedPromise;
        long snapshot;

        Node(int id) {
            this.id = id;
        }
    }

    private final MultiPaxosRules rules;
    private final Consumer<Breach> notes;
    private final List<Node> nodes;

    /** All slots up to this one are committed. */
    private long committed;

    MultiPaxosMonitor(MultiPaxosRules rules, Consumer<Breach> notes) {
        this.rules = rules;
        this.notes = notes;
        nodes = rules.config.voters().stream().map(Node::new).toList();
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void sent(int from, int to, Summary message) {
        Node n = node(from);
        if (message instanceof Accept m) {
            checkBallot(m.ballot());
            for (int k = 0; k < m.commands().size(); k++) {
                propose(proposal(m.ballot(), m.firstSlot() + k, m.commands().get(k)));
            }
        } else if (message instanceof Accepted m) {
            for (long slot = Log.checkIndex(m.firstSlot()); slot <= m.lastSlot(); slot++) {
                saysAccepted(n, checkBallot(m.ballot()), slot);
            }
        } else if (message instanceof MultiPaxosFacts.Promise m) {
            rules.promise(n.id, checkBallot(m.ballot()));
            checkPromiseOnDisk(n, "n%d promises ballot %d, but its disk has ballot %d");
        } else {
            throw new IllegalArgumentException("Multi-Paxos has no such message");
        }
    }

    private static long checkBallot(long ballot) {
        if (ballot < 1) {
            throw new IllegalArgumentException("ballots count from 1");
        }
        return ballot;
    }

    @Override
    public void stored(int node, Write write) {
        Node n = node(node);
        if (write instanceof MultiPaxosFacts.StoreProposal w) {
            store(n, w);
            checkOnDisk(n, w.slot(), "n%d has accepted %s, but then drops it from its disk");
        } else if (write instanceof MultiPaxosFacts.StorePromise w) {
            n.storedPromise = w.ballot();
            if (w.ballot() != 0) {
                rules.promise(n.id, checkBallot(w.ballot()));
            }
            checkPromiseOnDisk(n, "n%d has promised ballot %d, but then stores ballot %d");
        } else if (write instanceof MultiPaxosFacts.StoreSnapshot w) {
            n.snapshot = w.lastSlot() == 0 ? 0 : Log.checkIndex(w.lastSlot());
            n.disk.headMap(n.snapshot, true).clear();
            checkCommitted(n.snapshot);
            for (long slot : n.accepted.tailMap(n.snapshot, false).keySet()) {
                checkOnDisk(n, slot, "n%d has accepted %s, but then goes back to a snapshot without it");
            }
        } else {
            throw new IllegalArgumentException("Multi-Paxos has no such write");
        }
    }

    /** Nodes report a write only when it is on disk, so a restart loses nothing. */
    @Override
    public void restarted(int node) {}

    private void checkPromiseOnDisk(Node n, String pattern) {
        if (n.storedPromise < rules.promised[n.id]) {
            notes.accept(MultiPaxosRule.PROMISE_ON_DISK.broken(pattern, n.id, rules.promised[n.id], n.storedPromise));
        }
    }

    // Phase 2

    private static Proposal proposal(long ballot, long slot, String command) {
        return new Proposal(checkBallot(ballot), Log.checkIndex(slot), command);
    }

    private void propose(Proposal p) {
        if (!rules.acceptors.containsKey(p)) {
            rules.propose(p);
        }
    }

    private void store(Node n, MultiPaxosFacts.StoreProposal write) {
        if (write.ballot() == 0) {
            n.disk.remove(write.slot());
            return;
        }
        Proposal p = proposal(write.ballot(), write.slot(), write.command());
        n.disk.put(p.slot(), p);
        propose(p);
        // A write may end after a higher promise. That is harmless as long as nobody counts it.
        if (rules.mayAccept(n.id, p)) {
            accept(n, p);
        }
    }

    private void saysAccepted(Node n, long ballot, long slot) {
        Optional<Proposal> proposal = rules.proposal(ballot, slot);
        String chosen = rules.commits.get(slot);
        if (chosen != null && proposal.map(p -> p.command().equals(chosen)).orElse(true)) {
            // A quorum holds this command already, so the answer misleads nobody.
            return;
        }
        Proposal p = proposal.orElseThrow(() -> MultiPaxosRule.PROPOSED.broken(
                "n%d accepts slot %d in ballot %d, where nothing is proposed", n.id, slot, ballot));
        if (!rules.acceptors.get(p).contains(n.id)) {
            accept(n, p);
            checkOnDisk(n, slot, "n%d accepts %s, but its disk lacks it");
        }
    }

    private void accept(Node n, Proposal p) {
        rules.accept(n.id, p);
        n.accepted.merge(p.slot(), p, (before, now) -> now.ballot() > before.ballot() ? now : before);
        if (!rules.commits.containsKey(p.slot()) && rules.isChosen(p)) {
            rules.commit(p);
            while (rules.commits.containsKey(committed + 1)) {
                committed++;
            }
        }
    }

    private void checkOnDisk(Node n, long slot, String pattern) {
        Proposal owed = n.accepted.get(slot);
        Proposal stored = n.disk.get(slot);
        if (owed != null && slot > n.snapshot && (stored == null || stored.ballot() < owed.ballot())) {
            notes.accept(MultiPaxosRule.PROPOSAL_ON_DISK.broken(pattern, n.id, owed));
        }
    }

    // Commits

    /** A node treats all slots up to this one as committed. If they are not, the first open one must explain it. */
    private void checkCommitted(long slot) {
        if (slot > committed) {
            List<Proposal> open = rules.proposalsFor(committed + 1);
            if (!open.isEmpty()) {
                rules.commit(open.get(open.size() - 1));
            }
            throw MultiPaxosRule.CHOSEN.broken(
                    "slot %d counts as committed, but nothing is proposed there", committed + 1);
        }
    }

    @Override
    public String committed(int node, long index) {
        checkCommitted(index);
        return rules.commits.get(index);
    }

    @Override
    public Config config() {
        return rules.config;
    }

    /** An empty slot is a no-op of ballot 0. A snapshot has the ballots in which its slots were first chosen. */
    @Override
    public Stored storedAt(int node) {
        Node n = node(node);
        List<Entry> log = new ArrayList<>();
        for (long slot = 1; slot <= n.snapshot || n.disk.ceilingKey(slot) != null; slot++) {
            Optional<Proposal> held = slot <= n.snapshot
                    ? rules.proposalsFor(slot).stream().filter(rules::isChosen).findFirst()
                    : Optional.ofNullable(n.disk.get(slot));
            log.add(held.map(p -> Entry.of(p.ballot(), p.command())).orElse(Entry.noOp(0)));
        }
        return new Stored(n.storedPromise, 0, log);
    }
}
