/**
 * Compares the two back ends of the compiler and TLC on random specs.
 *
 * <p>Start at {@code RandomSpecsProperties}. {@code SpecGenerator} draws modules, and {@code Terms} their expressions.
 * {@code Theme} lists what a spec can aim at.
 */
package dev.quorate.checker.randomspecs;
