package dev.quorate.server.etcd;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request.Range;
import dev.quorate.etcd.State;
import dev.quorate.server.grpc.StatusException;
import io.grpc.Status.Code;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/** Bounds the memory and the time that the answer to one request takes at the client's own server. */
final class AnswerBudget {
    /** The memory of a key in a message, besides its characters. */
    private static final int KEY_OVERHEAD = 128;

    /** After this time, a transaction begins no further read. The long answers of other clients wait meanwhile. */
    private static final long MAX_NANOS = 2_000_000_000;

    private final long maxBytes;
    private final boolean isWrite;

    /** @param isWrite whether the request was applied. An error must then say so */
    AnswerBudget(long maxBytes, boolean isWrite) {
        this.maxBytes = maxBytes;
        this.isWrite = isWrite;
    }

    /** Answers the reads of a transaction that begins now. Fails the call as soon as they are too many. */
    BiFunction<State, Range, Answer> reader(LongSupplier nanos) {
        long start = nanos.getAsLong();
        AtomicLong bytesRead = new AtomicLong();
        return (state, range) -> {
            if (nanos.getAsLong() - start > MAX_NANOS) {
                throw exceeded("the reads take too long");
            }
            Answer answer = Reads.range(state, range);
            if (bytesRead.addAndGet(bytes(answer)) > maxBytes) {
                throw tooLarge();
            }
            return answer;
        };
    }

    /** Returns a whole answer, or fails the call if its message would be too large. */
    Answer checked(Answer answer) {
        if (bytes(answer) > maxBytes) {
            throw tooLarge();
        }
        return answer;
    }

    /** Fails the call if a message with these keys would be too large. */
    void checkKeys(Collection<String> keys) {
        if (keys.stream().mapToLong(key -> KEY_OVERHEAD + key.length()).sum() > maxBytes) {
            throw tooLarge();
        }
    }

    static long bytes(Answer answer) {
        return switch (answer) {
            case Answer.Executed executed ->
                executed.answers().stream().mapToLong(AnswerBudget::bytes).sum();
            case Answer.Found found -> bytes(found.keys());
            case Answer.Deleted deleted -> bytes(deleted.previous());
            case Answer.Written written ->
                written.previous().map(AnswerBudget::bytes).orElse(0L);
            default -> 0;
        };
    }

    private static long bytes(List<KeyValue> keys) {
        return keys.stream().mapToLong(AnswerBudget::bytes).sum();
    }

    static long bytes(KeyValue kv) {
        return (long) KEY_OVERHEAD + kv.key().length() + kv.value().length();
    }

    private StatusException tooLarge() {
        return exceeded("the answer needs more than " + (maxBytes >> 20) + " MB");
    }

    /** Clients take an exhausted resource for a refusal, and might repeat the write. */
    private StatusException exceeded(String why) {
        return isWrite
                ? Errors.of(Code.UNKNOWN, "the request was executed, but " + why)
                : Errors.of(Code.RESOURCE_EXHAUSTED, why + "; read fewer keys at once");
    }
}
