package dev.quorate.server.replica;

/** A replica would lose data or give wrong answers if it went on. The message says why, and what to do. */
public final class CannotContinueException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CannotContinueException(String why) {
        super(why);
    }

    CannotContinueException(String why, Throwable cause) {
        super(why, cause);
    }
}
