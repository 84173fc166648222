/**
 * The front end: from syntax to the core language. It inlines definitions, and resolves instances, primes and the
 * configuration. Start at {@code Translation}.
 */
@NullMarked
package dev.quorate.checker.compiler.front;

import org.jspecify.annotations.NullMarked;
