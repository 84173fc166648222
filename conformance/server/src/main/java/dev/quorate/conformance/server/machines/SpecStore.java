package dev.quorate.conformance.server.machines;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Answer.Deleted;
import dev.quorate.etcd.Answer.Done;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Failed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Answer.Granted;
import dev.quorate.etcd.Answer.Ignored;
import dev.quorate.etcd.Answer.Opened;
import dev.quorate.etcd.Answer.Written;
import dev.quorate.etcd.Bounds;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.Connections;
import dev.quorate.etcd.ErrorCode;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Leases;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Expire;
import dev.quorate.etcd.Request.Grant;
import dev.quorate.etcd.Request.KeepLeases;
import dev.quorate.etcd.Request.Open;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Revoke;
import dev.quorate.etcd.Request.Txn;
import dev.quorate.etcd.Sorting;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Submission;
import dev.quorate.harness.binding.SpecValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/** Converts values of {@code Etcd.tla} to those of the Java code. All values are empty, and all leases last as long. */
final class SpecStore {
    static final KeyRange ALL = new KeyRange("\0", "\0");

    private static final long TTL = 10;

    private SpecStore() {}

    static State state(SpecValue state) {
        TreePMap<String, KeyValue> keys = TreePMap.empty();
        Leases leases = Leases.NONE;
        for (SpecValue lease : state.elements("leases")) {
            leases = leases.grant(lease.number(), TTL);
        }
        for (KeyValue kv : keys(state.elements("keys"))) {
            keys = keys.plus(kv.key(), kv);
            leases = leases.move(KeyValue.absent(kv.key()), kv);
        }
        TreePMap<Long, Long> connections = TreePMap.empty();
        for (SpecValue number : state.elements("connections")) {
            connections = connections.plus(connections.size() + 1L, number.number());
        }
        long compacted = state.number("compacted");
        return new State(
                Store.of(keys, events(state.elements("events")), compacted == 0 ? Store.EMPTY.compacted() : compacted),
                leases.keep(state.number("keeper")),
                Connections.of(connections.size(), connections));
    }

    /** The keys that exist. */
    private static List<KeyValue> keys(List<SpecValue> keys) {
        List<KeyValue> found = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            found.add(key(i + 1, keys.get(i), 0));
        }
        found.removeIf(kv -> !kv.exists());
        return found;
    }

    private static KeyValue key(long key, SpecValue kv, long deletedBy) {
        return kv.number("version") == 0
                ? KeyValue.deleted(name(key), deletedBy)
                : new KeyValue(
                        name(key), "", kv.number("create"), kv.number("mod"), kv.number("version"), kv.number("lease"));
    }

    private static String name(long key) {
        return String.valueOf((char) ('a' + key - 1));
    }

    static List<Event> events(List<SpecValue> events) {
        return events.stream()
                .map(event -> {
                    long key = event.number("key");
                    return new Event(
                            key(key, event.get("now"), event.number("revision")), key(key, event.get("before"), 0));
                })
                .toList();
    }

    static Submission submission(SpecValue submission) {
        return new Submission(
                submission.number("connection"), submission.number("number"), request(submission.get("request")));
    }

    private static Request request(SpecValue request) {
        return switch (request.text("type")) {
            case "Compact" -> new Compact(request.number("revision"));
            case "Grant" -> new Grant(request.number("lease"), TTL);
            case "Revoke" -> new Revoke(request.number("lease"));
            case "KeepLeases" -> new KeepLeases(request.number("keeper"));
            case "Expire" -> new Expire(request.number("lease"), request.number("keeper"));
            case "Open" -> new Open();
            default -> operation(request);
        };
    }

    private static Operation operation(SpecValue operation) {
        return switch (operation.text("type")) {
            case "Put" -> new Put(name(operation.number("key")), "", operation.number("lease"), false, false, false);
            case "DeleteRange" ->
                new DeleteRange(new KeyRange(name(operation.number("from")), name(operation.number("to") + 1)), false);
            case "Range" ->
                new Range(
                        ALL,
                        operation.number("revision"),
                        operation.number("limit"),
                        Sorting.NONE,
                        false,
                        false,
                        Bounds.NONE,
                        Bounds.NONE);
            default ->
                new Txn(
                        List.of(new Compare.Metadata(
                                KeyRange.of(name(operation.number("key"))),
                                Compare.Result.EQUAL,
                                Compare.Field.MOD_REVISION,
                                operation.number("mod"))),
                        operation.elements("success").stream()
                                .map(SpecStore::operation)
                                .toList(),
                        operation.elements("failure").stream()
                                .map(SpecStore::operation)
                                .toList());
        };
    }

    static Answer answer(SpecValue answer) {
        long revision = answer.number("revision");
        return switch (answer.text("type")) {
            case "Found" ->
                new Found(revision, keys(answer.elements("keys")), answer.number("count"), answer.isTrue("more"));
            case "Written" -> new Written(revision, Optional.empty());
            case "Deleted" -> new Deleted(revision, answer.number("count"), List.of());
            case "Executed" ->
                new Executed(
                        revision,
                        answer.isTrue("succeeded"),
                        answer.elements("answers").stream()
                                .map(SpecStore::answer)
                                .toList());
            case "Done" -> new Done(revision);
            case "Granted" -> new Granted(revision, answer.number("lease"), TTL);
            case "Opened" -> new Opened(revision, answer.number("connection"));
            case "Ignored" -> new Ignored(revision);
            default -> new Failed(revision, ErrorCode.valueOf(SpecValue.constant(answer.text("error"))));
        };
    }
}
