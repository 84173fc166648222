package dev.quorate.server.grpc;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Ascii;
import io.grpc.Status.Code;

/** A call has failed. The client receives the status and the message. */
public final class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A message may repeat a part of the request, and no limit on answers counts it. */
    private static final int MAX_LENGTH = 1_000;

    private final Code status;

    public StatusException(Code status, String message) {
        // Clients cause most of these, so no stack trace.
        super(Ascii.truncate(message, MAX_LENGTH, "..."), null, false, false);
        this.status = status;
    }

    @Override
    public String getMessage() {
        return requireNonNull(super.getMessage());
    }

    public Code status() {
        return status;
    }
}
