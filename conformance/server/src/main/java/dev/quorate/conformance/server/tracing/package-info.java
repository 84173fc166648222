/**
 * Logs what a server's replica does, in the terms of the TLA+ specs, so that TLC can check it. This is what {@code
 * quorate serve --trace} writes and {@code quorate conform} reads.
 */
package dev.quorate.conformance.server.tracing;
