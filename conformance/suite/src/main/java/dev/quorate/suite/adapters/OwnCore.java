package dev.quorate.suite.adapters;

import dev.quorate.conformance.judge.Judge;
import dev.quorate.conformance.judge.adapter.Adapter;
import dev.quorate.conformance.judge.rules.Rules;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The cores that have an adapter. Each has the name of its spec. */
public enum OwnCore {
    RAFT(Rules.RAFT, RaftAdapter::new),
    RAFT_COMPLETE(Rules.RAFT, RaftCompleteAdapter::new),
    MULTI_PAXOS_COMPLETE(Rules.MULTI_PAXOS, MultiPaxosCompleteAdapter::new),
    ZOOKEEPER(Rules.ZAB, ZooKeeperAdapter::new);

    private final Rules rules;

    @SuppressWarnings("ImmutableEnumChecker") // A constructor has no state.
    private final Adapter.Factory factory;

    OwnCore(Rules rules, Adapter.Factory factory) {
        this.rules = rules;
        this.factory = factory;
    }

    /** The core with this {@link #word}. */
    public static Optional<OwnCore> named(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** The core that runs the code of a spec. Zab needs an election, so it runs as a part of ZooKeeper. */
    public static Optional<OwnCore> running(String spec) {
        return spec.equals("zab-complete") ? Optional.of(ZOOKEEPER) : named(spec);
    }

    /** The name in commands, such as {@code raft-complete}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Rules rules() {
        return rules;
    }

    public Adapter.Factory factory() {
        return factory;
    }

    /** A judge of this core, by the rules of its protocol. */
    public Judge judge() {
        return new Judge(rules, factory);
    }
}
