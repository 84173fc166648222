package dev.quorate.server.admin;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The cluster has not done in time what an operator has asked for. The message says why. */
public final class NoAnswerException extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    public NoAnswerException(String message) {
        super(message, new IOException(message));
    }
}
