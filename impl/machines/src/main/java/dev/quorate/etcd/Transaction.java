package dev.quorate.etcd;

import dev.quorate.etcd.Answer.Deleted;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Failed;
import dev.quorate.etcd.Answer.Unread;
import dev.quorate.etcd.Answer.Written;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Txn;
import dev.quorate.etcd.StateMachine.Applied;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Operations on keys that take effect together. An instance belongs to one thread. */
public final class Transaction {
    private final State before;
    private final BiFunction<State, Range, Answer> reader;

    /** Conditions may cover many keys, so each is evaluated only once. */
    private final IdentityHashMap<Txn, Boolean> outcomes = new IdentityHashMap<>(1);

    /**
     * @param before the state before the first operation. All conditions are about this state, also those of
     *     transactions inside of others
     * @param reader answers each read, in the state that the operations before it have left
     */
    public Transaction(State before, BiFunction<State, Range, Answer> reader) {
        this.before = before;
        this.reader = reader;
    }

    static Transaction withoutReads(State before) {
        return new Transaction(before, (s, range) -> new Unread(s.revision(), before));
    }

    private Stream<Operation> parts(Operation operation) {
        return operation instanceof Txn txn ? chosen(txn).stream().flatMap(this::parts) : Stream.of(operation);
    }

    /**
     * Why an operation is impossible. Like etcd, looks at all puts before it looks at ranges, and in a transaction at a
     * put's key before its lease.
     */
    @SuppressWarnings("ReferenceEquality")
    private Optional<ErrorCode> error(Operation operation) {
        List<Operation> parts = parts(operation).toList();
        Stream<ErrorCode> puts = parts.stream()
                .filter(Put.class::isInstance)
                .map(Put.class::cast)
                .flatMap(put -> operation == put
                        ? Stream.concat(leaseError(put), keyError(put))
                        : Stream.concat(keyError(put), leaseError(put)));
        Stream<ErrorCode> ranges = parts.stream()
                .filter(Range.class::isInstance)
                .flatMap(range -> Reads.unreadable(before, ((Range) range).revision()).stream());
        return Stream.concat(puts, ranges).findFirst();
    }

    private Stream<ErrorCode> leaseError(Put put) {
        return put.lease() != 0 && before.leases().get(put.lease()).isEmpty()
                ? Stream.of(ErrorCode.LEASE_NOT_FOUND)
                : Stream.empty();
    }

    private Stream<ErrorCode> keyError(Put put) {
        return (put.keepsValue() || put.keepsLease())
                        && !before.store().get(put.key()).exists()
                ? Stream.of(ErrorCode.KEY_NOT_FOUND)
                : Stream.empty();
    }

    private List<Operation> chosen(Txn txn) {
        return holds(txn) ? txn.success() : txn.failure();
    }

    private boolean holds(Txn txn) {
        return outcomes.computeIfAbsent(txn, any -> txn.conditions().stream().allMatch(this::holds));
    }

    private boolean holds(Compare condition) {
        Collection<KeyValue> keys = before.store().keys(condition.keys()).values();
        return keys.isEmpty() ? condition.holdsWithoutKeys() : keys.stream().allMatch(condition::holds);
    }

    /** The revision of all changes of this transaction. */
    private long revision() {
        return before.revision() + 1;
    }

    private Applied put(State s, Put put) {
        KeyValue old = s.store().get(put.key());
        // All versions of a key share one string with its lease.
        KeyValue now = new KeyValue(
                old.key(),
                put.keepsValue() ? old.value() : put.value(),
                old.exists() ? old.createRevision() : revision(),
                revision(),
                old.version() + 1,
                put.keepsLease() ? old.lease() : put.lease());
        Optional<KeyValue> previous = Optional.of(old).filter(kv -> put.returnsPrevious() && kv.exists());
        return new Applied(s.with(now), new Written(revision(), previous));
    }

    private Applied deleteRange(State s, DeleteRange delete) {
        List<KeyValue> keys = List.copyOf(s.store().keys(delete.keys()).values());
        State t = s;
        for (KeyValue kv : keys) {
            t = t.with(KeyValue.deleted(kv.key(), revision()));
        }
        return new Applied(t, new Deleted(t.revision(), keys.size(), delete.returnsPrevious() ? keys : List.of()));
    }

    private Applied txn(State s, Txn txn) {
        State t = s;
        List<Answer> answers = new ArrayList<>();
        boolean holds = holds(txn);
        for (Operation operation : holds ? txn.success() : txn.failure()) {
            Applied next = run(t, operation);
            t = next.state();
            answers.add(next.answer());
        }
        boolean isUnread = answers.stream().anyMatch(Unread.class::isInstance);
        return new Applied(
                t,
                isUnread ? new Unread(t.revision(), before) : new Executed(t.revision(), holds, List.copyOf(answers)));
    }

    private Applied run(State s, Operation operation) {
        return switch (operation) {
            case Put put -> put(s, put);
            case DeleteRange delete -> deleteRange(s, delete);
            case Range range -> new Applied(s, reader.apply(s, range));
            case Txn txn -> txn(s, txn);
        };
    }

    /** Executes an operation, or nothing at all if a part of it is impossible. */
    public Applied execute(Operation operation) {
        Optional<ErrorCode> error = RequestValidation.error(operation).or(() -> error(operation));
        return error.map(code -> new Applied(before, new Failed(before.revision(), code)))
                .orElseGet(() -> run(before, operation));
    }
}
