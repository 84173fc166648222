package dev.quorate.judge.rules;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A rule that an implementation must keep. */
public interface Rule {
    /** What kind of rule it is. */
    enum Kind {
        /** A guard of Raft's rules in TLA+, or a condition for telling which of their actions a node takes. */
        GUARD,
        /** A promise must be on disk before it is sent. The harm needs a restart. */
        DISK,
        /** A read needs a quorum. The harm is a stale read. */
        READ,
        /** What a client may rely on. A breach is harm in itself. */
        HARM,
        /** The cluster must work when the random faults have ended. */
        PROGRESS
    }

    /** Raft's own rules, and those of every replicated log. */
    static List<Rule> all() {
        return Stream.<Rule>concat(Arrays.stream(RaftRule.values()), Arrays.stream(CommonRule.values()))
                .toList();
    }

    /** The name of the constant, such as {@code ONE_VOTE}. */
    String name();

    /** What a breach of this rule means. */
    Kind kind();

    /** The rule in one sentence. */
    String sentence();

    /** The name in reports, such as {@code OneVote}. A guard has the same name in the spec. */
    default String title() {
        return Arrays.stream(name().split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    /**
     * A breach of this rule.
     *
     * @param pattern says what happened, with placeholders. It also tells the causes of breaches apart
     */
    default Breach broken(String pattern, Object... values) {
        return new Breach(this, pattern, values);
    }
}
