package dev.quorate.suite.claim;

import java.util.List;
import java.util.Optional;

/**
 * A statement from a textbook or a paper, and the command that decides whether it is true.
 *
 * @param id the name, such as {@code basic-paxos/livelock}
 * @param sentence the statement
 * @param source the author and the publication
 * @param command the command that decides it, without the word {@code quorate} at the start
 * @param finds the expected result of the command, such as {@code verified}, {@code violates Agreement},
 *     {@code linearizable} or {@code 5 message delays}
 * @param verdict what this result says about the claim
 * @param trace the committed trace that shows it, such as {@code raft/split-vote}
 */
public record Claim(
        String id,
        String sentence,
        String source,
        String command,
        String finds,
        ClaimVerdict verdict,
        Optional<String> trace) {
    /** The command, split into words. */
    public List<String> arguments() {
        return List.of(command.trim().split("\\s+"));
    }

    /** The topic of the claim, which is the part of its id before the slash. */
    public String subject() {
        return id.substring(0, id.indexOf('/'));
    }
}
