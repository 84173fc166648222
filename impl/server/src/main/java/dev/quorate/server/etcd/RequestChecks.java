package dev.quorate.server.etcd;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.RequestValidation;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.StatusException;
import io.grpc.Status.Code;

/** Refuses requests before they reach the log. Each method throws a {@link StatusException} to refuse. */
final class RequestChecks {
    /** A leader visits all leases between two heartbeats, and so does each server after an election. */
    private static final int MAX_LEASES = 100_000;

    private RequestChecks() {}

    static void checkValid(Request request) {
        RequestValidation.error(request).ifPresent(error -> {
            throw Errors.of(error);
        });
    }

    /**
     * @param isFull whether the state has reached its quota
     * @param leases how many it has
     */
    static void checkWrite(Request request, boolean isFull, int leases) {
        checkValid(request);
        if (!EtcdMachine.COMMANDS.fits(new Submission(Long.MAX_VALUE, Long.MAX_VALUE, request))) {
            throw tooLarge();
        } else if (isFull && needsSpace(request)) {
            throw Errors.noSpace();
        } else if (request instanceof Request.Grant && leases >= MAX_LEASES) {
            throw Errors.of(Code.RESOURCE_EXHAUSTED, "too many leases");
        }
    }

    static StatusException tooLarge() {
        return Errors.of(Code.INVALID_ARGUMENT, "request is too large");
    }

    private static boolean needsSpace(Request request) {
        return request instanceof Request.Put
                || request instanceof Request.Grant
                || (request instanceof Request.Txn txn && txn.allOperations().anyMatch(Request.Put.class::isInstance));
    }
}
