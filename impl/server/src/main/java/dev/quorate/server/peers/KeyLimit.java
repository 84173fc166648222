package dev.quorate.server.peers;

import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often the other side of a TLS connection makes this one derive a key.
 *
 * <p>RFC 8446, section 5.1, allows one key update in a record. The JDK accepts 3,200, which take 0.1 s, and calls none of our code
 * in between. But it asks the security providers for a new cipher each time. So a provider that offers nothing counts these
 * questions, on a thread between {@link #begin} and {@link #end}.
 */
final class KeyLimit {
    /** A handshake needs about six keys, and an update two. */
    private static final int MAX_KEYS_PER_SECOND = 32;

    /** More records than a client has on their way. One that neither answers nor reads would fill the heap with questions. */
    private static final int MAX_UNANSWERED = 50_000;

    private static final ThreadLocal<KeyLimit> CURRENT = new ThreadLocal<>();

    static {
        Security.insertProviderAt(new Counter(), 1);
    }

    private long since = System.nanoTime();
    private int keys;
    private int unanswered;
    private boolean hasCounted;

    void begin() {
        hasCounted = false;
        CURRENT.set(this);
    }

    void end() {
        CURRENT.set(null);
    }

    /**
     * The record had data, so a new key was the JDK's own wish. After 128 GiB, it asks for an update with each record, until the
     * first answer arrives. Neither these questions nor their answers count.
     *
     * @return whether an answer is due
     */
    boolean excuse() {
        boolean hasAsked = hasCounted && !isExceeded();
        keys -= hasAsked ? 2 : 0;
        unanswered = hasAsked || isExceeded() ? unanswered + 1 : 0;
        hasCounted = false;
        return hasAsked;
    }

    /** Once true, it stays so. */
    boolean isExceeded() {
        return keys > MAX_KEYS_PER_SECOND || unanswered > MAX_UNANSWERED;
    }

    private void count() {
        if (!isExceeded() && System.nanoTime() - since > TimeUnit.SECONDS.toNanos(1)) {
            since = System.nanoTime();
            // Answers that are still due stay excused, but do not add up over many renewals.
            keys = Math.max(Math.min(keys, 0), -2 * MAX_UNANSWERED);
        }
        keys++;
        hasCounted = true;
        if (isExceeded()) {
            throw new ProviderException("too many key updates");
        }
    }

    private static final class Counter extends Provider {
        private static final long serialVersionUID = 1L;

        Counter() {
            super("QuorateKeyLimit", "1", "Counts key updates in Quorate's TLS, and has no algorithms");
        }

        @Override
        public @Nullable Service getService(String type, String algorithm) {
            KeyLimit limit = CURRENT.get();
            // One cipher is looked up with and without its mode and padding.
            if (limit != null && type.equals("Cipher") && !algorithm.contains("/")) {
                limit.count();
            }
            return null;
        }
    }
}
