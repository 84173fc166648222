package dev.quorate.server.peers;

import java.io.IOException;
import java.io.Serial;
import java.util.Optional;

/** A connection was refused, by the other side or by this one. */
public final class RefusedException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient Refusal refusal;

    RefusedException(Refusal refusal) {
        super(refusal.text());
        this.refusal = refusal;
    }

    RefusedException(Refusal.Reason reason, String text) {
        this(new Refusal(reason, text));
    }

    static void throwIf(Optional<Refusal> refusal) throws RefusedException {
        if (refusal.isPresent()) {
            throw new RefusedException(refusal.get());
        }
    }

    /** The reason. */
    public Refusal refusal() {
        return refusal;
    }

    /** Leaves out the stack trace. Refusals are normal, and must stay cheap when somebody causes many of them. */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public Throwable fillInStackTrace() {
        return this;
    }
}
