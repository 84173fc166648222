package dev.quorate.histories;

import java.io.Serial;

/** A history cannot be read or checked. The message says where the problem is and what was expected there. */
public final class InvalidHistoryException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public InvalidHistoryException(String message) {
        super(message);
    }

    public InvalidHistoryException(String message, Throwable cause) {
        super(message, cause);
    }
}
