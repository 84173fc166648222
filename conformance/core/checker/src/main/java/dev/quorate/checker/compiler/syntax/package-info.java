/**
 * A spec and its configuration as they are written. The trees do not depend on SANY, which keeps its data in static
 * fields, so models share them. Start at {@code Modules}.
 */
@NullMarked
package dev.quorate.checker.compiler.syntax;

import org.jspecify.annotations.NullMarked;
