package dev.quorate.conformance.server.watches.etcd;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.conformance.server.watches.NumberedOrder;
import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.etcd.Observation.Ended;
import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a history of etcd's clients. It takes linear time, apart from sorting.
 *
 * <ul>
 *   <li>{@link Replay}: each reply agrees with the state at its revision. So no acknowledged write is lost.
 *   <li>{@link NumberedOrder#checkRealTime}: a reply shows everything that any client had seen when the request began.
 *   <li>{@link WatchOrder}: a watch reports each change once, in order, and all changes of a revision together.
 *   <li>{@link SilentWatches}: a watch that requires a leader delivers or fails.
 * </ul>
 *
 * <p>The store must be empty at the start, and nobody may compact it. A write without a reply may have taken effect or not.
 * So each write must put a value that no other write puts, and some client must see it.
 */
public final class HistoryChecker {
    private HistoryChecker() {}

    /** Returns everything that is wrong, in the order of the history. The first problem often causes the others. */
    public static List<Problem> check(List<Observation> history) {
        NumberedOrder order = new NumberedOrder("revision");
        List<PlacedRequest<Operation, Answer>> requests = Revisions.place(history);
        Store store = Replay.run(requests, order);
        List<PlacedRequest<?, ?>> allSeen = new ArrayList<>(requests);
        Map<Integer, WatchOrder> watches = new HashMap<>();
        Map<Integer, Integer> openAtLine = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            int line = i + 1;
            if (history.get(i) instanceof Watching watching) {
                watches.put(watching.watch(), new WatchOrder(watching, store));
                openAtLine.put(watching.watch(), line);
            } else if (history.get(i) instanceof Ended ended) {
                openAtLine.remove(ended.watch());
            } else if (history.get(i) instanceof Reported reported) {
                if (!watches.containsKey(reported.watch())) {
                    throw new BadInputException("line " + line + ": watch " + reported.watch() + " has not begun");
                }
                watches.get(reported.watch())
                        .add(reported)
                        .ifPresent(text -> order.add(new Problem(line, reported + ", but " + text)));
                for (Event event : reported.events()) {
                    allSeen.add(new PlacedRequest<>(
                            line,
                            reported.time(),
                            reported.time(),
                            event.revision(),
                            reported,
                            Optional.empty(),
                            false,
                            false));
                }
            }
        }
        order.checkRealTime(allSeen);
        SilentWatches silent = new SilentWatches(history);
        openAtLine.forEach((watch, line) -> silent.check((Watching) history.get(line - 1), watches.get(watch))
                .ifPresent(text -> order.add(new Problem(line, text))));
        return order.problems();
    }
}
