package dev.quorate.conformance.judge.rules;

import dev.quorate.conformance.judge.adapter.MultiPaxosFacts;
import dev.quorate.conformance.judge.adapter.RaftFacts;
import dev.quorate.conformance.judge.adapter.ZabFacts;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The protocols that can be judged. */
public enum Rules {
    RAFT(RaftFacts.class, RaftRule.values(), (config, notes) -> new RaftMonitor(new RaftRules(config), notes)),
    MULTI_PAXOS(
            MultiPaxosFacts.class,
            MultiPaxosRule.values(),
            (config, notes) -> new MultiPaxosMonitor(new MultiPaxosRules(config), notes)),
    ZAB(ZabFacts.class, ZabRule.values(), (config, notes) -> new ZabMonitor(new ZabRules(config), notes));

    private final Class<?> facts;

    @SuppressWarnings("ImmutableEnumChecker") // Nobody changes it.
    private final List<Rule> own;

    @SuppressWarnings("ImmutableEnumChecker") // It only calls constructors.
    private final BiFunction<Config, Consumer<Breach>, Monitor> monitor;

    Rules(Class<?> facts, Rule[] own, BiFunction<Config, Consumer<Breach>, Monitor> monitor) {
        this.facts = facts;
        this.own = List.of(own);
        this.monitor = monitor;
    }

    /** The protocol with this {@link #word}. */
    public static Optional<Rules> named(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** The name in commands, scenarios and the line protocol, such as {@code raft}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The records that an adapter reports: summaries of messages, and writes. */
    public List<Class<?>> facts() {
        return List.of(facts.getClasses());
    }

    /** All rules, with those that every protocol has. */
    public List<Rule> all() {
        return Stream.concat(own.stream(), Arrays.stream(CommonRule.values())).toList();
    }

    /**
     * A monitor for one run.
     *
     * @param notes receives the breaches after which the monitor can go on
     */
    public Monitor monitor(Config initial, Consumer<Breach> notes) {
        return monitor.apply(initial, notes);
    }
}
