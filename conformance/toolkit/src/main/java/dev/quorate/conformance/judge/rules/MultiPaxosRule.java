package dev.quorate.conformance.judge.rules;

/** The guards of {@code specs/paxos/MultiPaxosRules.tla}, and the rules for disks. § refers to "Paxos Made Simple". */
public enum MultiPaxosRule implements Rule {
    ONE_COMMAND(Kind.GUARD, "A ballot has one command for each slot (§2.5)."),
    PREPARED(Kind.GUARD, "A leader proposes only after a quorum has promised its ballot (§2.2)."),
    RESPECTS_EARLIER(Kind.GUARD, "A leader contradicts no earlier proposal that is chosen, or may still be (P2b)."),
    PROPOSED(Kind.GUARD, "A node accepts only what a leader has proposed (§2.2)."),
    NO_HIGHER_PROMISE(Kind.GUARD, "A node that has promised a ballot accepts nothing below it (P1a)."),
    CHOSEN(Kind.GUARD, "A command is committed only when a quorum has accepted it in one ballot (§2.3)."),
    PROMISE_ON_DISK(Kind.DISK, "A promise is on disk before it is sent, and stays there (§2.5)."),
    PROPOSAL_ON_DISK(
            Kind.DISK, "An accepted proposal is on disk, until a higher one or a snapshot replaces it (§2.5).");

    private final Kind kind;
    private final String sentence;

    MultiPaxosRule(Kind kind, String sentence) {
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
