package dev.quorate.toolkit.driver;

import java.io.Serial;

/** The code does not follow its spec. The message tells the story: what went wrong, after which events. */
public final class ConformanceError extends AssertionError {
    @Serial
    private static final long serialVersionUID = 1L;

    ConformanceError(String story, Throwable thrownByTheCode) {
        super(story, thrownByTheCode);
    }
}
