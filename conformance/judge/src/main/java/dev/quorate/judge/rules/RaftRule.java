package dev.quorate.judge.rules;

/** The guards of {@code specs/raft/RaftRules.tla}, and the rules for logs and disks. § refers to the Raft paper. */
public enum RaftRule implements Rule {
    ONE_VOTE(Kind.GUARD, "A node votes for one candidate in a term (§5.2)."),
    UP_TO_DATE(Kind.GUARD, "A node votes only for a log that is as up to date as what it has acknowledged (§5.4.1)."),
    LEADS_ONCE(Kind.GUARD, "A leader only appends to its log, and does not begin its term again (§5.3)."),
    OLDER_ENTRIES(Kind.GUARD, "A candidate has only entries of earlier terms (§5.2)."),
    ELECTED(Kind.GUARD, "A node leads only if a quorum has voted for it, in this term and with this log (§5.2)."),
    HAS_LEADER(
            Kind.GUARD, "Only a leader makes entries. Others have and acknowledge only what a leader has made (§5.3)."),
    NO_LATER_VOTE(Kind.GUARD, "A node that has voted in a term acknowledges no earlier leader (§5.1)."),
    OWN_TERM(Kind.GUARD, "A leader commits older entries only together with one of its own (§5.4.2, Figure 8)."),
    REPLICATED(Kind.GUARD, "An entry is committed only when a quorum has acknowledged it in one term (§5.3)."),
    SMALL_CHANGE(Kind.GUARD, "Every old quorum meets every new one (thesis, section 4.1)."),
    ONE_AT_A_TIME(
            Kind.GUARD, "A membership change begins only after the previous one is committed (thesis, section 4.1)."),
    ESTABLISHED(
            Kind.GUARD, "A leader changes the members only after it has committed an entry (raft-dev, 10 July 2015)."),
    LOG_MATCHING(
            Kind.GUARD,
            "Each entry is sent and stored at its own index, behind the same entries as in its leader's log (§5.3)."),
    ACK_IN_LOG(
            Kind.GUARD, "A node acknowledges an index only if its log is the same as the leader's up to there (§5.3)."),
    KEEPS_ENTRIES(
            Kind.GUARD, "A node keeps the entries that it has acknowledged, unless a later leader lacks them (§5.3)."),
    VOTE_ON_DISK(Kind.DISK, "A vote is on disk before it is sent, and stays there for its term (Figure 2)."),
    ACK_ON_DISK(Kind.DISK, "An entry and the current term are on disk before the entry is acknowledged (Figure 2).");

    private final Kind kind;
    private final String sentence;

    RaftRule(Kind kind, String sentence) {
        this.kind = kind;
        this.sentence = sentence;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public String sentence() {
        return sentence;
    }
}
