package dev.quorate.zab;

import dev.quorate.core.PersistentList;
import java.util.List;

/**
 * The epoch and history that a server sends to a new leader.
 *
 * @param currentEpoch the last epoch whose initial history the server has taken over
 * @param history its transactions
 */
public record History(int currentEpoch, List<Transaction> history) {
    public History {
        history = PersistentList.from(history);
    }
}
