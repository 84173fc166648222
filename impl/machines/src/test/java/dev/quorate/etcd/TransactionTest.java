package dev.quorate.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.quorate.etcd.Answer.Done;
import dev.quorate.etcd.Answer.Executed;
import dev.quorate.etcd.Answer.Failed;
import dev.quorate.etcd.Answer.Found;
import dev.quorate.etcd.Answer.Written;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.DeleteRange;
import dev.quorate.etcd.Request.Grant;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.Request.Revoke;
import dev.quorate.etcd.Request.Txn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransactionTest {
    private State state = StateMachine.initial();

    private Answer execute(Request request) {
        StateMachine.Applied applied = StateMachine.apply(state, new Submission(0, 0, request));
        state = applied.state();
        return applied.answer();
    }

    private List<String> valuesAt(long revision) {
        Range all =
                new Range(new KeyRange("\0", "\0"), revision, 0, Sorting.NONE, false, false, Bounds.NONE, Bounds.NONE);
        return assertInstanceOf(Found.class, Reads.range(state, all)).keys().stream()
                .map(kv -> kv.key() + "=" + kv.value())
                .toList();
    }

    @Test
    void earlierRevisionsCanBeReadUntilTheyAreCompacted() {
        execute(Put.of("a", "1"));
        execute(Put.of("b", "2"));
        execute(Put.of("a", "3"));
        execute(new DeleteRange(KeyRange.of("b"), false));
        assertEquals(List.of("a=1"), valuesAt(2));
        assertEquals(List.of("a=1", "b=2"), valuesAt(3));
        assertEquals(List.of("a=3", "b=2"), valuesAt(4));
        assertEquals(List.of("a=3"), valuesAt(5));
        assertEquals(new Done(5), execute(new Compact(4)));
        assertEquals(List.of("a=3", "b=2"), valuesAt(4));
        assertEquals(
                new Failed(5, ErrorCode.COMPACTED),
                Reads.range(
                        state,
                        new Range(KeyRange.of("a"), 3, 0, Sorting.NONE, false, false, Bounds.NONE, Bounds.NONE)));
    }

    @Test
    void conditionsInsideOfATransactionAreAboutTheStateBeforeIt() {
        Compare absent = new Compare.Metadata(KeyRange.of("a"), Compare.Result.EQUAL, Compare.Field.VERSION, 0);
        Operation inner = new Txn(List.of(absent), List.of(Put.of("b", "new")), List.of(Put.of("b", "old")));
        Answer answer = execute(new Txn(List.of(absent), List.of(Put.of("a", "1"), inner), List.of()));
        Answer written = new Written(2, Optional.empty());
        assertEquals(new Executed(2, true, List.of(written, new Executed(2, true, List.of(written)))), answer);
        assertEquals(List.of("a=1", "b=new"), valuesAt(0));
    }

    /** As etcd 3.4.23 answers. */
    @Test
    void ofSeveralImpossibleOperationsAPutIsNamedFirst() {
        Operation ahead = new Range(KeyRange.of("a"), 9, 0, Sorting.NONE, false, false, Bounds.NONE, Bounds.NONE);
        Operation noLease = new Put("a", "1", 7, false, false, false);
        Operation nothing = new Put("a", "", 7, false, true, false);
        assertEquals(
                new Failed(1, ErrorCode.LEASE_NOT_FOUND),
                execute(new Txn(List.of(), List.of(ahead, noLease), List.of())));
        assertEquals(new Failed(1, ErrorCode.KEY_NOT_FOUND), execute(new Txn(List.of(), List.of(nothing), List.of())));
        assertEquals(new Failed(1, ErrorCode.LEASE_NOT_FOUND), execute(nothing));
    }

    @Test
    void theEndOfALeaseDeletesItsKeysWithOneRevision() {
        execute(new Grant(7, 60));
        execute(new Put("a", "1", 7, false, false, false));
        execute(new Put("b", "2", 7, false, false, false));
        execute(Put.of("b", "3"));
        execute(new Put("c", "4", 7, false, false, false));
        assertEquals(new Done(6), execute(new Revoke(7)));
        assertEquals(List.of("b=3"), valuesAt(0));
        assertEquals(new Failed(6, ErrorCode.LEASE_NOT_FOUND), execute(new Revoke(7)));
    }
}
