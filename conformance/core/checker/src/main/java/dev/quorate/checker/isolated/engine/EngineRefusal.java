package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.engine.StepEngine.Answer;
import dev.quorate.checker.tlc.TlcMessages;

/** The engine cannot guarantee the same result as TLC for this model. TLC then checks the model itself. */
final class EngineRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EngineRefusal(String message) {
        super(message);
    }

    EngineRefusal(String message, Throwable cause) {
        super(message, cause);
    }

    /** Why TLC gets a model after an exception. TLC knows where an error is in the spec, and which states lead there. */
    static Answer answer(Throwable thrown) {
        return thrown instanceof EngineRefusal && thrown.getCause() == null
                ? Answer.refused(TlcMessages.of(thrown).replaceAll("\\s+", " "))
                : Answer.failed(TlcMessages.of(thrown));
    }
}
