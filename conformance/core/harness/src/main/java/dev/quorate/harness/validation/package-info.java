/**
 * Checks that a log is a behaviour of its spec.
 *
 * <p>Start at {@link dev.quorate.harness.validation.Validation}. {@code LogSearch} follows a log line by line, with the
 * spec's own actions. {@code TracedLog} reads the log for it.
 */
package dev.quorate.harness.validation;
