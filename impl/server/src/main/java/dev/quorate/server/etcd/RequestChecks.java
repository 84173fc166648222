package dev.quorate.server.etcd;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.RequestValidation;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.StatusException;
import io.grpc.Status.Code;
import java.util.List;
import java.util.stream.Stream;

/** Refuses requests before they reach the log. Each method throws a {@link StatusException} to refuse. */
final class RequestChecks {
    /** A leader visits all leases between two heartbeats, and so does each server after an election. */
    private static final int MAX_LEASES = 100_000;

    /** The keys of a range or a lease are deleted in one step. This many take about a second. */
    static final int MAX_DELETED = 500_000;

    /** Each level of a transaction visits all parts below it. */
    private static final int MAX_VISITS = 100_000;

    private RequestChecks() {}

    static void checkValid(Request request) {
        if (visits(request, 0) > MAX_VISITS) {
            throw Errors.tooManyOperations();
        }
        RequestValidation.error(request).ifPresent(error -> {
            throw Errors.of(error);
        });
    }

    private static long visits(Request request, int depth) {
        if (!(request instanceof Request.Txn txn)) {
            return depth;
        }
        return depth * (1L + txn.conditions().size())
                + Stream.concat(txn.success().stream(), txn.failure().stream())
                        .mapToLong(part -> visits(part, depth + 1))
                        .sum();
    }

    /** Refuses a deletion that would take too long. The end of a lease must not fail, so its keys are limited. */
    static void checkDeletions(Request request, State state) {
        if (state.store().keys().size() >= MAX_DELETED && mostDeleted(List.of(request), state) > MAX_DELETED) {
            throw Errors.of(Code.INVALID_ARGUMENT, "a request may delete " + MAX_DELETED + " keys; use smaller ranges");
        }
    }

    private static long mostDeleted(List<? extends Request> parts, State state) {
        long deleted = 0;
        for (Request part : parts) {
            if (part instanceof Request.Txn txn) {
                deleted += Math.max(mostDeleted(txn.success(), state), mostDeleted(txn.failure(), state));
            } else if (part instanceof Request.DeleteRange delete) {
                deleted += state.store().keys(delete.keys()).size();
            } else if (part instanceof Request.Put put && overfillsLease(put, state)) {
                throw Errors.of(Code.RESOURCE_EXHAUSTED, "the lease has too many keys");
            }
        }
        return deleted;
    }

    private static boolean overfillsLease(Request.Put put, State state) {
        return state.leases()
                .get(put.lease())
                .filter(lease ->
                        lease.keys().size() >= MAX_DELETED && !lease.keys().contains(put.key()))
                .isPresent();
    }

    static void checkWrite(Request request) {
        checkValid(request);
        Request longest = new RequestCost(Long.MAX_VALUE, Long.MAX_VALUE).bound(request);
        if (!EtcdMachine.COMMANDS.fits(new Submission(Long.MAX_VALUE, Long.MAX_VALUE, longest))) {
            throw tooLarge();
        }
    }

    /**
     * Only for a server that is up to date. After a start, it has the state of its snapshot, which may be far smaller.
     *
     * @param isFull whether the state has reached its quota
     * @param leases how many it has
     */
    static void checkSpace(Request request, boolean isFull, int leases) {
        if (isFull && needsSpace(request)) {
            throw Errors.noSpace();
        } else if (request instanceof Request.Grant && leases >= MAX_LEASES) {
            throw Errors.of(Code.RESOURCE_EXHAUSTED, "too many leases");
        }
    }

    static StatusException tooLarge() {
        return Errors.of(Code.INVALID_ARGUMENT, "request is too large");
    }

    static boolean needsSpace(Request request) {
        return request instanceof Request.Put
                || request instanceof Request.Grant
                || (request instanceof Request.Txn txn && txn.allOperations().anyMatch(Request.Put.class::isInstance));
    }
}
