/**
 * Checks that the Java code takes the steps of its spec, and no others.
 *
 * <p>Start at {@link dev.quorate.harness.transition.StepChecker}. It compares the code with
 * {@link dev.quorate.checker.graph.SpecSteps}, which the engine or a visitor of TLC's graph has recorded.
 */
package dev.quorate.harness.transition;
