/**
 * Checks that a log is a behaviour of its spec.
 *
 * <p>Start at {@link dev.quorate.conformance.validation.Validation}. {@link
 * dev.quorate.conformance.validation.LogSearch} follows a log line by line, with the spec's own actions. {@link
 * dev.quorate.conformance.validation.TracedLog} reads the log for it.
 */
package dev.quorate.conformance.validation;
