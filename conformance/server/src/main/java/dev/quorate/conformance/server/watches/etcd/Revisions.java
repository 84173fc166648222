package dev.quorate.conformance.server.watches.etcd;

import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Unanswered;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Deleted;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Answer.Written;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Txn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the revision of each request. */
final class Revisions {

    private Revisions() {}

    /** All requests of a history whose place is known. The others have had no effect that anybody has seen. */
    static List<PlacedRequest<Operation, Answer>> place(List<Observation> history) {
        Map<String, Long> writers = writers(history);
        List<PlacedRequest<Operation, Answer>> placed = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            int line = i + 1;
            if (history.get(i) instanceof Replied it) {
                placed.add(new PlacedRequest<>(
                        line,
                        it.start(),
                        it.end(),
                        it.answer().revision(),
                        it.request(),
                        Optional.of(it.answer()),
                        showsChange(it.answer()),
                        !it.serializable()));
            } else if (history.get(i) instanceof Unanswered it) {
                written(it.request())
                        .flatMap(value -> Optional.ofNullable(writers.get(value)).stream())
                        .findFirst()
                        .ifPresent(revision ->
                                placed.add(PlacedRequest.unanswered(line, it.start(), revision, it.request())));
            }
        }
        return placed;
    }

    /** The revision that wrote each value, as watches and reads have reported it. */
    private static Map<String, Long> writers(List<Observation> history) {
        Map<String, Long> writers = new HashMap<>();
        for (Observation observation : history) {
            Stream<KeyValue> seen = observation instanceof Reported reported
                    ? reported.events().stream().map(Event::now)
                    : observation instanceof Replied replied ? found(replied.answer()) : Stream.empty();
            seen.forEach(kv -> writers.put(kv.value(), kv.modRevision()));
        }
        return writers;
    }

    private static Stream<KeyValue> found(Answer answer) {
        if (answer instanceof Found found) {
            return found.keys().stream();
        }
        return answer instanceof Executed executed
                ? executed.answers().stream().flatMap(Revisions::found)
                : Stream.empty();
    }

    private static Stream<String> written(Operation operation) {
        if (operation instanceof Put put) {
            return Stream.of(put.value());
        }
        return operation instanceof Txn txn
                ? Stream.concat(txn.success().stream(), txn.failure().stream()).flatMap(Revisions::written)
                : Stream.empty();
    }

    private static boolean showsChange(Answer answer) {
        return answer instanceof Written
                || (answer instanceof Deleted deleted && deleted.count() > 0)
                || (answer instanceof Executed executed
                        && executed.answers().stream().anyMatch(Revisions::showsChange));
    }
}
