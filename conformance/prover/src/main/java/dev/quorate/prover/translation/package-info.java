/**
 * Translates TLA+ into first-order logic, by evaluating it on symbolic values. Only numbers, Booleans, strings and
 * opaque values become terms. Sets, functions and records dissolve into the formulas that use them.
 *
 * <p>The translation is exact: wherever {@link dev.quorate.prover.translation.Definedness} holds, a formula and its
 * translation have the same truth value, if each symbol stands for its part of the state and the constants. So what
 * the solver proves for all interpretations holds in TLA+.
 */
package dev.quorate.prover.translation;
