/**
 * The engine's search through the state graph.
 *
 * <p>Start at {@code ModelSearch}. {@code ReadTracker} hides parts of a state from TLC and notices which parts an evaluation
 * needs. {@code Memo} then stores the result under the values of just these parts. {@code Layout} decides what the parts
 * are. {@code StateSearch} owns the graph; each {@code Expander} checks steps on a thread of its own.
 *
 * <p>TLC keeps static state. So that several models can be checked at once, each search has its own copy of TLC's
 * classes and of this package, loaded by {@code TlcLoader}.
 */
package dev.quorate.checker.isolated.engine;
