package dev.quorate.checker.check;

/** Says which model checker searches the state graph. */
public enum Engine {
    /** Quorate's engine, which compiles the spec. */
    STEPS,
    /** TLC. If the bundled version finds nothing, the engine must agree. */
    TLC,
    /** Both, one after the other. Their results must be equal. */
    BOTH
}
