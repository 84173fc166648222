/**
 * Compiles a TLA+ model to JVM bytecode, and searches its states. The packages are the stages:
 *
 * <ol>
 *   <li>{@code syntax}: the modules as SANY has parsed them, and the configuration;
 *   <li>{@code front}: their translation into a small core language;
 *   <li>{@code code}: that language, and the two back ends that run it;
 *   <li>{@code values}: what it computes with;
 *   <li>{@code search} and {@code liveness}: the states, and the cycles among them.
 * </ol>
 */
@NullMarked
package dev.quorate.checker.compiler;

import org.jspecify.annotations.NullMarked;
