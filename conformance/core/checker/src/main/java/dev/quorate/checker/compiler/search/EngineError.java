package dev.quorate.checker.compiler.search;

/** The engine has found something else than TLC. This is a bug in Quorate, and says nothing about the spec. */
public final class EngineError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public EngineError(String difference) {
        super(difference);
    }
}
