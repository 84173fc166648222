package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.summary.StateSummary;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the size of the state. The front ends refuse requests that need space when the limit is reached. Logs the warning
 * once, when it begins and when it ends.
 */
final class Quota {
    private static final Logger LOG = LoggerFactory.getLogger(Quota.class);

    /** Percentages of the limit. A warning ends a bit lower than it begins, so that it does not flicker. */
    private static final int WARNING = 80;

    private static final int NO_WARNING = 75;
    private static final double MEGABYTE = 1 << 20;

    private final NodeId self;
    private final long limit;
    private boolean warned;
    private long bytes;

    /** @param limit maximum size of the state, as {@link StateSummary#bytes} counts it */
    Quota(NodeId self, long limit) {
        this.self = self;
        this.limit = limit;
    }

    /** Takes notice of the size of the state. */
    void watch(long now) {
        bytes = now;
        if (!warned && isAbove(WARNING)) {
            warned = true;
            LOG.warn("{}: {}", self, describe());
        } else if (warned && !isAbove(NO_WARNING)) {
            warned = false;
            LOG.info("{}: the state is well below its quota again: {}", self, describe());
        }
    }

    private boolean isAbove(int percent) {
        return bytes >= limit / 100.0 * percent;
    }

    /** How full the state is, if that is worth a warning. */
    Optional<String> alarm() {
        return warned ? Optional.of(describe()) : Optional.empty();
    }

    private String describe() {
        String how = bytes >= limit ? "has reached its quota, so the servers refuse new data" : "is near its quota";
        return String.format(
                Locale.ROOT, "the state %s: %.1f MB of %.1f MB are used", how, bytes / MEGABYTE, limit / MEGABYTE);
    }
}
