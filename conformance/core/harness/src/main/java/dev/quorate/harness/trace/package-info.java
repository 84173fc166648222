/** Executes traces on the Java code, without TLC, and tells them in words. Start at {@code Replay}. */
package dev.quorate.harness.trace;
