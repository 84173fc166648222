package dev.quorate.histories;

import java.time.Duration;

/**
 * How much time and memory a search may use before it gives up.
 *
 * @param time the time for one history
 * @param configurations how many configurations may be remembered, over all objects that are searched in parallel
 */
public record SearchLimits(Duration time, long configurations) {
    // A configuration of a register with ten clients takes about 150 bytes. Others may take more.
    private static final long BYTES_EACH = 400;

    /** One minute, and as many configurations as fit into the heap. */
    public static SearchLimits standard() {
        return new SearchLimits(Duration.ofMinutes(1), Runtime.getRuntime().maxMemory() / BYTES_EACH);
    }
}
