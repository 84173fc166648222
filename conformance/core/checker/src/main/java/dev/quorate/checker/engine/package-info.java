/**
 * Evaluates a compiled spec on demand, outside a search. {@code SpecGraph} gives the steps of a state, with the names,
 * arguments and choices of their actions. {@code Replay} evaluates formulas along a trace.
 */
@NullMarked
package dev.quorate.checker.engine;

import org.jspecify.annotations.NullMarked;
