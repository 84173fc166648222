/**
 * TLA+ values at run time. A value is an {@code int}: a small number, or the address of the value's only copy in the
 * {@code Heap}. So equal values are usually the same {@code int}, and a state is one {@code int} for each variable.
 *
 * <p>Start at {@code Values}. The operators are static methods of {@code Numbers}, {@code Sets}, {@code Functions} and
 * {@code Sequences}, which both back ends call.
 */
@NullMarked
package dev.quorate.checker.compiler.values;

import org.jspecify.annotations.NullMarked;
