/**
 * The core language, and how it runs. {@code Term} is the language. A {@code Program} decides which results to keep,
 * and begins in the {@code Interpreter}; if there is enough work, it changes to {@code Bytecode}.
 */
@NullMarked
package dev.quorate.checker.compiler.code;

import org.jspecify.annotations.NullMarked;
