package dev.quorate.judge.rules;

/** The rules of every replicated log, whatever its protocol. */
public enum CommonRule implements Rule {
    APPLIES_COMMITTED(Kind.GUARD, "A node applies the committed commands, all of them, in their order."),
    SUCCESS_AFTER_COMMIT(Kind.GUARD, "A client is told of success only when its own command is committed (§5.3, §8)."),
    READ_QUORUM(Kind.READ, "Before it answers a read, a node hears from a quorum after the read has begun."),
    AGREEMENT(Kind.HARM, "All nodes apply the same commands, each at the same index."),
    DURABILITY(Kind.HARM, "A command that has succeeded is never lost."),
    FINAL_REFUSALS(Kind.HARM, "A command that was refused is never applied."),
    FRESH_READS(Kind.HARM, "A read sees every command that a client could know of before the read began."),
    PROGRESS(Kind.PROGRESS, "When the faults end, every voter applies a new command, and clients are answered."),
    AVAILABILITY(
            Kind.PROGRESS, "A healthy majority serves clients and keeps its leader, without the other nodes (§2)."),
    IDLE(Kind.PROGRESS, "Without new commands, the leader stays, and brings every voter up to date (§5.2, §5.3).");

    private final Kind kind;
    private final String sentence;

    CommonRule(Kind kind, String sentence) {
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
