package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.NumberedOrder;
import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.zookeeper.Answer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a history of ZooKeeper's clients. It takes linear time, apart from sorting.
 *
 * <ul>
 *   <li>{@link Replay}: each reply agrees with the state at its zxid. So no acknowledged write is lost.
 *   <li>{@link NumberedOrder#checkRealTime}: a write or a {@code sync} comes after everything that clients had seen before.
 *   <li>{@link SessionOrder}: a session never sees an older state, and no watched change is lost, late or reported twice.
 * </ul>
 *
 * <p>The tree must be empty at the start, and the history must show all changes. Sessions must not expire. A write without
 * a reply may have taken effect or not. So each write must contain data that no other write contains. After a lost reply, a
 * client must read this data before anybody overwrites it. Its {@code mzxid} is the write's zxid.
 */
public final class HistoryChecker {
    private HistoryChecker() {}

    /** Returns everything that is wrong, in the order of the history. The first problem often causes the others. */
    public static List<Problem> check(List<Observation> history) {
        NumberedOrder order = new NumberedOrder("zxid");
        List<PlacedRequest<Request, Answer>> requests = Zxids.place(history);
        Changes changes = Replay.run(history, requests, order);
        // ZooKeeper's reads promise this only within a session, which SessionOrder checks.
        order.checkRealTime(requests);
        Map<Long, SessionOrder> sessions = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            Observation observation = history.get(i);
            sessions.computeIfAbsent(observation.session(), _ -> new SessionOrder(changes, order::add))
                    .add(i + 1, observation);
        }
        return order.problems();
    }
}
