package dev.quorate.torture.zookeeper;

import dev.quorate.torture.history.RealTime;
import dev.quorate.torture.zookeeper.Observation.Replied;
import dev.quorate.torture.zookeeper.Observation.Unanswered;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Data;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operation.SetData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request whose place in the order of transactions is known.
 *
 * @param answer empty if the client has received no reply, but somebody has seen what it wrote
 */
record PlacedRequest(
        int line, long session, long start, long end, long zxid, Request request, Optional<Answer> answer) {
    /** All requests of a history whose place is known. The others have had no effect that anybody has seen. */
    static List<PlacedRequest> of(List<Observation> history) {
        Map<String, Long> writers = writers(history);
        List<PlacedRequest> placed = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            int line = i + 1;
            if (history.get(i) instanceof Replied it) {
                placed.add(new PlacedRequest(
                        line, it.session(), it.start(), it.end(), it.zxid(), it.request(), Optional.of(it.answer())));
            } else if (history.get(i) instanceof Unanswered it && it.request() instanceof Request.Write write) {
                written(write.operation())
                        .flatMap(data -> Optional.ofNullable(writers.get(data)).stream())
                        .findFirst()
                        .ifPresent(zxid -> placed.add(new PlacedRequest(
                                line, it.session(), it.start(), Long.MAX_VALUE, zxid, write, Optional.empty())));
            }
        }
        return placed;
    }

    /** The transaction that wrote each value, as the replies with data report it. */
    private static Map<String, Long> writers(List<Observation> history) {
        Map<String, Long> writers = new HashMap<>();
        for (Observation observation : history) {
            if (observation instanceof Replied replied && replied.answer() instanceof Data data) {
                data.data().ifPresent(text -> writers.put(text, data.stat().mzxid()));
            }
        }
        return writers;
    }

    private static Stream<String> written(Operation operation) {
        if (operation instanceof Create create) {
            return create.data().stream();
        } else if (operation instanceof SetData set) {
            return set.data().stream();
        }
        return operation instanceof Multi multi
                ? multi.operations().stream().flatMap(PlacedRequest::written)
                : Stream.empty();
    }

    /** Whether this request has changed the state. */
    boolean hasChanged() {
        return request.writes() && answer.map(known -> !isFailure(known)).orElse(true);
    }

    /** The state that the client has seen. */
    RealTime.Seen seen() {
        return new RealTime.Seen(
                line, start, end, zxid, hasChanged(), hasChanged() || request instanceof Request.Sync, request);
    }

    static boolean isFailure(Answer answer) {
        return answer instanceof Failed
                || (answer instanceof Answers several
                        && several.answers().stream().anyMatch(PlacedRequest::isFailure));
    }
}
