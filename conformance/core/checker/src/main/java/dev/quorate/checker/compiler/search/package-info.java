/**
 * The searches of a compiled model: all states in {@code BreadthFirst}, and random behaviours in {@code Simulation}.
 */
@NullMarked
package dev.quorate.checker.compiler.search;

import org.jspecify.annotations.NullMarked;
