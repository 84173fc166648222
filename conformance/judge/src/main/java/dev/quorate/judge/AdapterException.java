package dev.quorate.judge;

import dev.quorate.checker.model.BadInputException;
import java.io.Serial;

/** The adapter hangs, makes no sense or is not deterministic. So nothing can be said about the rules. */
final class AdapterException extends BadInputException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The events that lead to the problem. */
    final transient Scenario scenario;

    AdapterException(String message, Scenario scenario) {
        super(message);
        this.scenario = scenario;
    }
}
