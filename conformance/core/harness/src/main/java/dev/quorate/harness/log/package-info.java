/**
 * Logs of what the nodes of a cluster did: one event per line, as JSON.
 *
 * <p>The format is described in {@code docs/logs.md}. {@link dev.quorate.harness.log.LogWriter}
 * writes a log. {@link dev.quorate.harness.log.LogReader} reads one line at a time, so a log may be larger than
 * memory. If each process has written its own log, {@link dev.quorate.harness.log.LogSource} merges them into one
 * order.
 */
package dev.quorate.harness.log;
