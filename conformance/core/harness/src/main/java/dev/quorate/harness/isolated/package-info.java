/** Follows logs and walks with TLC's evaluator. Each copy of TLC loads this package again. */
package dev.quorate.harness.isolated;
