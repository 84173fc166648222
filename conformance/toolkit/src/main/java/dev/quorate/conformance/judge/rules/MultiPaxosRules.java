package dev.quorate.conformance.judge.rules;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state and the actions of {@code specs/paxos/MultiPaxosRules.tla}; read it beside this class. An action throws a
 * {@link Breach}, and changes nothing, if one of its guards does not hold.
 */
class MultiPaxosRules {
    record Proposal(long ballot, long slot, String command) {
        @Override
        public String toString() {
            return (command.isEmpty() ? "a no-op" : command) + " for slot " + slot + " in ballot " + ballot;
        }
    }

    final Config config;
    final long[] promised = new long[Traits.MAX_NODES + 1];

    /** For each proposal, the nodes that have accepted it. */
    final Map<Proposal, Set<Integer>> acceptors = new HashMap<>();

    /** The committed command of each slot. Agreement is proved, so there is only one. */
    final Map<Long, String> commits = new HashMap<>();

    private final Map<Long, List<Proposal>> proposals = new HashMap<>();

    MultiPaxosRules(Config config) {
        this.config = config;
    }

    /** The proposals for a slot, in the order in which they were made. */
    List<Proposal> proposalsFor(long slot) {
        return proposals.getOrDefault(slot, List.of());
    }

    Optional<Proposal> proposal(long ballot, long slot) {
        return proposalsFor(slot).stream().filter(p -> p.ballot == ballot).findFirst();
    }

    private boolean isAbandoned(Proposal p) {
        return config.isQuorum(n -> promised[n] > p.ballot && !acceptors.get(p).contains(n));
    }

    // Promise

    void promise(int n, long b) {
        promised[n] = Math.max(promised[n], b);
    }

    // Propose

    void propose(Proposal p) {
        Proposal same = proposal(p.ballot, p.slot).orElse(p);
        if (!same.equals(p)) {
            throw MultiPaxosRule.ONE_COMMAND.broken("%s is proposed after %s", p, same);
        } else if (p.ballot > 1 && !config.isQuorum(n -> promised[n] >= p.ballot)) {
            throw MultiPaxosRule.PREPARED.broken(
                    "%s is proposed, but of %s only %s have promised that ballot",
                    p, config, config.those(n -> promised[n] >= p.ballot));
        }
        for (Proposal q : proposalsFor(p.slot)) {
            if (q.ballot < p.ballot && !q.command.equals(p.command) && !isAbandoned(q)) {
                throw MultiPaxosRule.RESPECTS_EARLIER.broken(
                        "%s is proposed, but %s have accepted %s, which may be chosen",
                        p, Entry.names(acceptors.get(q)), q);
            }
        }
        if (acceptors.putIfAbsent(p, new HashSet<>()) == null) {
            proposals.computeIfAbsent(p.slot, slot -> new ArrayList<>()).add(p);
        }
    }

    // Accept

    boolean mayAccept(int n, Proposal p) {
        return promised[n] <= p.ballot;
    }

    void accept(int n, Proposal p) {
        if (!mayAccept(n, p)) {
            throw MultiPaxosRule.NO_HIGHER_PROMISE.broken(
                    "n%d has promised ballot %d, but accepts %s", n, promised[n], p);
        }
        acceptors.get(p).add(n);
    }

    // Commit

    boolean isChosen(Proposal p) {
        return config.isQuorum(acceptors.get(p)::contains);
    }

    void commit(Proposal p) {
        if (!isChosen(p)) {
            throw MultiPaxosRule.CHOSEN.broken(
                    "slot %d counts as committed, but of %s only %s have accepted %s",
                    p.slot, config, Entry.names(acceptors.get(p)), p);
        }
        commits.put(p.slot, p.command);
    }
}
