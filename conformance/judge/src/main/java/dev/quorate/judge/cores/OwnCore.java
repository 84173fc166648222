package dev.quorate.judge.cores;

import dev.quorate.judge.Judge;
import dev.quorate.judge.adapter.Adapter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The cores that have an adapter. Each has the name of its spec. */
public enum OwnCore {
    RAFT(RaftAdapter::new),
    RAFT_COMPLETE(RaftCompleteAdapter::new);

    @SuppressWarnings("ImmutableEnumChecker") // A constructor has no state.
    private final Adapter.Factory factory;

    OwnCore(Adapter.Factory factory) {
        this.factory = factory;
    }

    /** The core with this {@link #word}. */
    public static Optional<OwnCore> named(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** The name in commands, such as {@code raft-complete}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Adapter.Factory factory() {
        return factory;
    }

    /** A judge of this core. */
    public Judge judge() {
        return new Judge(factory);
    }
}
