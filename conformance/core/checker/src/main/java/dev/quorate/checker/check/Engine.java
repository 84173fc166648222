package dev.quorate.checker.check;

/** Says which model checker searches the state graph. */
public enum Engine {
    /** Quorate's engine, which evaluates each local step once. TLC checks the models that it refuses. */
    STEPS,
    /** TLC alone. */
    TLC,
    /** Both, one after the other. Their results must be equal. */
    BOTH
}
