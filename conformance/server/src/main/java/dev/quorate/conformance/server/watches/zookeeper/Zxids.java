package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Unanswered;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Data;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.ErrorCode;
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

/** Finds the zxid of each request. */
final class Zxids {

    private Zxids() {}

    /** All requests of a history whose place is known. The others have had no effect that anybody has seen. */
    static List<PlacedRequest<Request, Answer>> place(List<Observation> history) {
        Map<String, Long> writers = writers(history);
        List<PlacedRequest<Request, Answer>> placed = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            int line = i + 1;
            if (history.get(i) instanceof Replied it) {
                boolean writes = it.request().writes() && !isFailure(it.answer());
                // A write that fails must see the latest state, too. Only a malformed one fails in any state.
                boolean isMalformed = it.answer().equals(new Failed(ErrorCode.BAD_ARGUMENTS));
                boolean latest = (it.request().writes() && !isMalformed) || it.request() instanceof Request.Sync;
                placed.add(new PlacedRequest<>(
                        line, it.start(), it.end(), it.zxid(), it.request(), Optional.of(it.answer()), writes, latest));
            } else if (history.get(i) instanceof Unanswered it && it.request() instanceof Request.Write write) {
                written(write.operation())
                        .flatMap(data -> Optional.ofNullable(writers.get(data)).stream())
                        .findFirst()
                        .ifPresent(zxid -> placed.add(PlacedRequest.unanswered(line, it.start(), zxid, it.request())));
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
        return operation instanceof Multi multi ? multi.operations().stream().flatMap(Zxids::written) : Stream.empty();
    }

    static boolean isFailure(Answer answer) {
        return answer instanceof Failed
                || (answer instanceof Answers several
                        && several.answers().stream().anyMatch(Zxids::isFailure));
    }
}
