/**
 * Model-checks specs with the same results as TLC, but faster: it evaluates each local step only once.
 *
 * <p>Start at {@link dev.quorate.checker.engine.StepEngine}.
 */
package dev.quorate.checker.engine;
