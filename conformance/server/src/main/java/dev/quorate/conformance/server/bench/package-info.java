/**
 * Measures clusters of real servers, ours and those of other systems. Start with {@link dev.quorate.conformance.server.bench.Bench}.
 */
package dev.quorate.conformance.server.bench;
