/** Reads what TLC prints. Start at {@code TlcOutput}. */
package dev.quorate.checker.output;
