package dev.quorate.server.grpc;

import io.grpc.Status.Code;
import java.io.Serial;
import java.util.Set;

/** A call has failed. The message says why. */
public final class CallException extends RuntimeException {
    /** The codes of gRPC that do not say whether the call has had an effect. */
    private static final Set<Code> AMBIGUOUS =
            Set.of(Code.CANCELLED, Code.UNKNOWN, Code.DEADLINE_EXCEEDED, Code.ABORTED, Code.INTERNAL, Code.UNAVAILABLE);

    @Serial
    private static final long serialVersionUID = 1L;

    private final Outcome outcome;

    /** The client's knowledge about the effect of a call. */
    public enum Outcome {
        /** The server has refused it, and would refuse it again. */
        REFUSED,
        /** No server has received it. */
        NOT_SENT,
        /** It may have taken effect, or may still do so. */
        UNKNOWN
    }

    public CallException(Outcome outcome, String message) {
        super(message);
        this.outcome = outcome;
    }

    /** A call has ended with this code of gRPC. */
    static CallException of(Code code, String message, boolean wasSent) {
        Outcome ifSent = AMBIGUOUS.contains(code) ? Outcome.UNKNOWN : Outcome.REFUSED;
        return new CallException(wasSent ? ifSent : Outcome.NOT_SENT, message);
    }

    public Outcome outcome() {
        return outcome;
    }
}
