package dev.quorate.server.replica;

import dev.quorate.server.limits.Budget;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import java.util.List;

/**
 * Limits of a replica.
 *
 * @param turn maximum number of inputs in a turn
 * @param turnBytes a turn takes no more inputs when about this many bytes are waiting to be written
 * @param waiting maximum number of reads that wait
 * @param compactEvery maximum number of entries applied between two compactions, or a quarter of the size of the state
 *     if that is larger. An entry counts one for every 256 bytes of its memory. Each time a replica picks a random
 *     number between half of it and all of it. Otherwise all replicas would compact at the same time, and none
 *     could serve clients
 * @param kept how many entries remain after the snapshot for replicas that lag behind, counted likewise. With fewer
 *     than a window, a restarted node of Multi-Paxos may fetch a snapshot although its log is complete
 * @param pieceBytes how many bytes of a snapshot a message to another replica contains
 * @param budget the limits of memory
 * @param applied maximum number of entries that a turn applies, counted like {@code compactEvery}
 * @param headStart for tests: the {@link dev.quorate.core.HeadStart} of a replica whose disk is empty. All replicas of
 *     a cluster need the same one
 */
public record ReplicaOptions(
        int turn,
        int turnBytes,
        int waiting,
        int compactEvery,
        int kept,
        int pieceBytes,
        Budget budget,
        int applied,
        long headStart) {
    public static final ReplicaOptions DEFAULT = new ReplicaOptions(4096, 4 << 20, 20_000, 250_000, 20_000, 256 << 10);

    public ReplicaOptions {
        if (turn < 1
                || turnBytes < 1
                || applied < 1
                || waiting < 1
                || pieceBytes < 1
                || kept < 0
                || kept >= compactEvery / 2) {
            throw new IllegalArgumentException(
                    "expected turn, turnBytes, applied, waiting and pieceBytes of 1 or more, and kept from 0 to less than"
                            + " half of compactEvery; found, in this order, "
                            + List.of(turn, turnBytes, applied, waiting, pieceBytes, kept, compactEvery));
        }
    }

    /** Creates a mailbox with room for the inputs of several turns. */
    public Mailbox<Input> mailbox() {
        return new Mailbox<>(2 * waiting + turn, budget.messages(), Input::bytes);
    }

    /** ReplicaOptions without a limit on the state. */
    public ReplicaOptions(int turn, int turnBytes, int waiting, int compactEvery, int kept, int pieceBytes) {
        this(turn, turnBytes, waiting, compactEvery, kept, pieceBytes, Budget.WITHOUT_QUOTA, 20_000, 0);
    }

    /** A copy with other limits of memory. */
    public ReplicaOptions withBudget(Budget other) {
        return new ReplicaOptions(turn, turnBytes, waiting, compactEvery, kept, pieceBytes, other, applied, headStart);
    }

    /** A copy in which the state and the log may each take this many bytes. */
    public ReplicaOptions withQuota(long bytes) {
        return withBudget(budget.withQuota(bytes).withLog(bytes));
    }

    /** A copy that applies another number of entries in a turn. */
    public ReplicaOptions withApplied(int entries) {
        return new ReplicaOptions(turn, turnBytes, waiting, compactEvery, kept, pieceBytes, budget, entries, headStart);
    }

    /** A copy with which a new cluster begins at a large index, term and round. No spec explains its logs. */
    public ReplicaOptions withHeadStart(long number) {
        return new ReplicaOptions(turn, turnBytes, waiting, compactEvery, kept, pieceBytes, budget, applied, number);
    }
}
