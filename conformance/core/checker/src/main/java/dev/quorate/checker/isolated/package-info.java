/**
 * All code that works on TLC's own objects. Each copy of TLC loads this package again, so other code in the same JVM
 * reaches it only through {@code TlcLoader}. Start at {@code SpecEvaluator}.
 */
package dev.quorate.checker.isolated;
