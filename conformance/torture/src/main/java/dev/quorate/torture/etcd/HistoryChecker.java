package dev.quorate.torture.etcd;

import dev.quorate.etcd.Event;
import dev.quorate.etcd.Store;
import dev.quorate.torture.etcd.Observation.Reported;
import dev.quorate.torture.etcd.Observation.Watching;
import dev.quorate.torture.history.Problem;
import dev.quorate.torture.history.RealTime;
import dev.quorate.torture.history.RealTime.Seen;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a history of etcd's clients. It takes linear time, apart from sorting.
 *
 * <ul>
 *   <li>{@link Replay}: each reply agrees with the state at its revision. So no acknowledged write is lost.
 *   <li>{@link RealTime}: a reply shows everything that any client had seen when the request began.
 *   <li>{@link WatchOrder}: a watch reports each change once, in order, and all changes of a revision together.
 * </ul>
 *
 * <p>The store must be empty at the start, and nobody may compact it. A write without a reply may have taken effect or not.
 * So each write must put a value that no other write puts, and some client must see it.
 */
public final class HistoryChecker {
    private HistoryChecker() {}

    /** Returns everything that is wrong, in the order of the history. The first problem often causes the others. */
    public static List<Problem> check(List<Observation> history) {
        List<Problem> problems = new ArrayList<>();
        List<PlacedRequest> requests = PlacedRequest.of(history);
        Store store = Replay.run(requests, problems::add);
        List<Seen> allSeen = new ArrayList<>();
        requests.forEach(request -> allSeen.add(request.seen()));
        Map<Integer, WatchOrder> watches = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            int line = i + 1;
            if (history.get(i) instanceof Watching watching) {
                watches.put(watching.watch(), new WatchOrder(watching, store));
            } else if (history.get(i) instanceof Reported reported) {
                watches.get(reported.watch())
                        .add(reported)
                        .ifPresent(text -> problems.add(new Problem(line, reported + ", but " + text)));
                for (Event event : reported.events()) {
                    allSeen.add(
                            new Seen(line, reported.time(), reported.time(), event.revision(), false, false, reported));
                }
            }
        }
        RealTime.check("revision", allSeen, problems::add);
        problems.sort(Comparator.comparingInt(Problem::line));
        return problems;
    }
}
