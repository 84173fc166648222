/** Runs TLC in a JVM of its own. Start at {@code TlcRun}. */
package dev.quorate.checker.process;
