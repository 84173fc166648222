package dev.quorate.server.etcd;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.ErrorCode;
import dev.quorate.server.grpc.StatusException;
import io.grpc.Status.Code;

/** etcd's errors. Clients compare the messages. */
final class Errors {
    private static final String PREFIX = "etcdserver: ";

    private Errors() {}

    static StatusException of(Code status, String message) {
        return new StatusException(status, PREFIX + message);
    }

    static StatusException of(ErrorCode error) {
        Code status = switch (error) {
            case EMPTY_KEY, KEY_NOT_FOUND, VALUE_PROVIDED, LEASE_PROVIDED, DUPLICATE_KEY -> Code.INVALID_ARGUMENT;
            case COMPACTED, FUTURE_REVISION, LEASE_TTL_TOO_LARGE -> Code.OUT_OF_RANGE;
            case LEASE_NOT_FOUND -> Code.NOT_FOUND;
            case LEASE_EXISTS -> Code.FAILED_PRECONDITION;
            case CONNECTION_CLOSED -> Code.UNAVAILABLE;
            case TOO_EXPENSIVE -> Code.RESOURCE_EXHAUSTED;
        };
        return of(status, error.text());
    }

    /** Returns an answer, unless it is an error. */
    static Answer checked(Answer answer) {
        if (answer instanceof Answer.Failed failed) {
            throw of(failed.error());
        }
        return answer;
    }

    /** The request has had no effect, and may be tried again. */
    static StatusException noLeader() {
        return of(Code.UNAVAILABLE, "no leader");
    }

    /** The request may take effect or not. */
    static StatusException unknownOutcome() {
        return of(Code.UNAVAILABLE, "request timed out, possibly due to previous leader failure");
    }

    static StatusException tooManyOperations() {
        return of(Code.INVALID_ARGUMENT, "too many operations in txn request");
    }

    static StatusException noSpace() {
        return of(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");
    }

    static StatusException notSupported(String what) {
        return new StatusException(Code.UNIMPLEMENTED, "Quorate does not support " + what);
    }

    /** After this error, etcd's Go client continues a watch elsewhere. After {@link #noLeader}, it gives up. */
    static StatusException notServing() {
        return of(Code.UNAVAILABLE, "this server cannot serve clients now");
    }
}
