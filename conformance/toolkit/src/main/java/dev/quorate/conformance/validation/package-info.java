/**
 * Checks that a log is a behaviour of its spec.
 *
 * <p>TLC decides this line by line, with the spec's own actions. A trace spec such as {@code specs/raft/models/TraceRaft.tla}
 * connects the actions to the log. Start at {@link dev.quorate.conformance.validation.Validation}. {@link
 * dev.quorate.conformance.validation.LogValidator} does the work inside TLC's JVM.
 */
package dev.quorate.conformance.validation;
