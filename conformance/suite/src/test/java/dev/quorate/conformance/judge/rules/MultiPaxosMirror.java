package dev.quorate.conformance.judge.rules;

import static dev.quorate.conformance.judge.rules.Mirror.function;
import static dev.quorate.conformance.judge.rules.Mirror.range;
import static dev.quorate.conformance.judge.rules.Mirror.set;
import static dev.quorate.conformance.judge.rules.Mirror.setOf;

import dev.quorate.conformance.judge.rules.MultiPaxosRules.Proposal;
import dev.quorate.suite.adapters.OwnCore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Relates {@link MultiPaxosRules} to its spec. Walks have four nodes, so that half of them must not be a quorum. */
final class MultiPaxosMirror implements Mirror<MultiPaxosRules> {
    private static final int NODES = 4;
    private static final int BALLOTS = 4;
    private static final int SLOTS = 2;

    @Override
    public String folder() {
        return "paxos";
    }

    @Override
    public OwnCore core() {
        return OwnCore.MULTI_PAXOS_COMPLETE;
    }

    @Override
    public Size walks() {
        return new Size(NODES, BALLOTS);
    }

    @Override
    public String constants(Size size) {
        return "Node = %s Ballot = %s Slot = %s Command = {\"a\", \"b\"}"
                .formatted(set(1, size.nodes()), set(1, size.terms()), set(1, SLOTS));
    }

    @Override
    public Set<String> actions() {
        return Set.of("Promise", "Propose", "Accept", "Commit");
    }

    @Override
    public List<String> situations() {
        return List.of("ThreeLeaders", "Overruled");
    }

    @Override
    public MultiPaxosRules start(Size size) {
        return new MultiPaxosRules(Config.of(size.nodes()));
    }

    // The state.

    @Override
    public Map<String, Object> state(MultiPaxosRules rules, Size size) {
        Map<String, Object> state = new HashMap<>();
        state.put("promised", function(1, size.nodes(), n -> rules.promised[n]));
        state.put("proposals", setOf(rules.acceptors.keySet().stream(), MultiPaxosMirror::value));
        state.put("accepted", function(1, size.nodes(), n -> accepted(rules, n)));
        state.put(
                "commits",
                setOf(rules.commits.entrySet().stream(), c -> Map.of("slot", c.getKey(), "command", c.getValue())));
        return state;
    }

    private static Set<Object> accepted(MultiPaxosRules rules, int n) {
        return setOf(
                rules.acceptors.keySet().stream()
                        .filter(p -> rules.acceptors.get(p).contains(n)),
                MultiPaxosMirror::value);
    }

    private static Object value(Proposal p) {
        return Map.of("ballot", p.ballot(), "slot", p.slot(), "command", p.command());
    }

    // The actions.

    private static Move<MultiPaxosRules> promising(int n, long b) {
        return new Move<>("Promise", List.of(n, b), rules -> rules.promise(n, b));
    }

    private static Move<MultiPaxosRules> proposing(Proposal p) {
        return new Move<>("Propose", List.of(value(p)), rules -> rules.propose(p));
    }

    private static Move<MultiPaxosRules> accepting(int n, Proposal p) {
        return new Move<>("Accept", List.of(n, value(p)), rules -> rules.accept(n, p));
    }

    private static Move<MultiPaxosRules> committing(Proposal p) {
        return new Move<>("Commit", List.of(value(p)), rules -> rules.commit(p));
    }

    @Override
    public void moves(MultiPaxosRules rules, int due, BiConsumer<Move<MultiPaxosRules>, Boolean> offer) {
        for (int b : range(1, BALLOTS)) {
            range(1, NODES).forEach(n -> offer.accept(promising(n, b), b == due));
        }
        for (int slot : range(1, SLOTS)) {
            for (int b : range(1, BALLOTS)) {
                List.of("a", "b").forEach(command -> offer.accept(proposing(new Proposal(b, slot, command)), true));
            }
            for (Proposal p : rules.proposalsFor(slot)) {
                offer.accept(committing(p), true);
                // Some nodes are slow, or every proposal would be chosen.
                range(1, NODES).forEach(n -> offer.accept(accepting(n, p), n <= due));
            }
        }
    }

    @Override
    public MultiPaxosRules watched(Consumer<Move<MultiPaxosRules>> steps) {
        return new MultiPaxosRules(Config.of(3)) {
            @Override
            void promise(int n, long b) {
                super.promise(n, b);
                steps.accept(promising(n, b));
            }

            @Override
            void propose(Proposal p) {
                super.propose(p);
                steps.accept(proposing(p));
            }

            @Override
            void accept(int n, Proposal p) {
                super.accept(n, p);
                steps.accept(accepting(n, p));
            }

            @Override
            void commit(Proposal p) {
                super.commit(p);
                steps.accept(committing(p));
            }
        };
    }

    @Override
    public Monitor monitor(MultiPaxosRules rules) {
        return new MultiPaxosMonitor(rules, breach -> {});
    }
}
