/**
 * Looks for a fair behaviour that violates a temporal property, in a graph of states. Start at {@code Liveness}.
 */
@NullMarked
package dev.quorate.checker.compiler.liveness;

import org.jspecify.annotations.NullMarked;
